/**
 * The disk port on real files. Each I/O queue has one thread, which merges adjacent writes and
 * performs group commit without a timer.
 */
@NullMarked
package dev.trimaran.io.disk;

import org.jspecify.annotations.NullMarked;
