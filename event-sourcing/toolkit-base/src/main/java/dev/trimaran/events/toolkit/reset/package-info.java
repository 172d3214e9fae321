/** Lets a test reset the workers in its JVM. This package is not public API. */
@NullMarked
package dev.trimaran.events.toolkit.reset;

import org.jspecify.annotations.NullMarked;
