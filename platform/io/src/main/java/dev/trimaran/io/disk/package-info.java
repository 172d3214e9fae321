/**
 * The implementation of the {@code Disk} interface on real files. Each I/O queue has one thread,
 * which merges adjacent writes. Writes that arrive during a sync share the next sync (group
 * commit).
 */
@NullMarked
package dev.trimaran.io.disk;

import org.jspecify.annotations.NullMarked;
