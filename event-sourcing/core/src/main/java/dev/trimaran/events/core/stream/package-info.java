/**
 * Tracks the <em>head</em> of each stream: its last revision, deletion state and retention limits.
 * A head uses 40 to 80 bytes of memory. This package also computes which deleted and expired events
 * a scavenge (cleanup) removes from disk.
 */
@NullMarked
package dev.trimaran.events.core.stream;

import org.jspecify.annotations.NullMarked;
