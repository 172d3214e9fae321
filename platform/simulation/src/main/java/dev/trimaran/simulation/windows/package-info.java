/**
 * A file system that emulates Windows semantics, so that code that uses real files can be tested
 * for Windows on any platform.
 */
@NullMarked
package dev.trimaran.simulation.windows;

import org.jspecify.annotations.NullMarked;
