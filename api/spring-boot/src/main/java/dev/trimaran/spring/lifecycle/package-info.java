/** Support for the starter's background work and shutdown. This package is not public API. */
@NullMarked
package dev.trimaran.spring.lifecycle;

import org.jspecify.annotations.NullMarked;
