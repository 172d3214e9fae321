/**
 * A file system with the rules of Windows, for testing code that uses real files on any platform.
 */
@NullMarked
package dev.trimaran.simulation.windows;

import org.jspecify.annotations.NullMarked;
