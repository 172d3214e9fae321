/**
 * Stores the index on disk. Segments grow in memory, are written to files in the background when
 * they are full, and are reopened when the node restarts.
 *
 * <pre>{@code
 * applier -> EventIndex --(full)--> SegmentSealer -> index/<first position>.idx
 *                |                                  |
 * readers <- IndexView  <--------  IndexFiles, BlockCache
 * }</pre>
 *
 * The index can always be rebuilt from the log, so corrupt files are never patched. If a corrupt
 * file is found at startup, the whole index is cleared, and the state machine rebuilds it by
 * replaying the log.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.storage;

import org.jspecify.annotations.NullMarked;
