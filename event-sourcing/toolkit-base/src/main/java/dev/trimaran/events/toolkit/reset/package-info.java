/** Connects the toolkit to a test cluster in the same JVM. This package is not public API. */
@NullMarked
package dev.trimaran.events.toolkit.reset;

import org.jspecify.annotations.NullMarked;
