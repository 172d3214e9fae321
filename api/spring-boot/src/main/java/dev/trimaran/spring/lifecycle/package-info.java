/** Support for the starter's background work. This package is not public API. */
@NullMarked
package dev.trimaran.spring.lifecycle;

import org.jspecify.annotations.NullMarked;
