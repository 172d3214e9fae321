/**
 * Stores the index on disk. Segments grow in memory, are written to files in the background, and
 * are reopened when the node restarts.
 *
 * <pre>{@code
 * applier -> EventIndex --(full)--> SegmentSealer -> index/<first position>.idx
 *                |                                  |
 * readers <- IndexView  <--------  IndexFiles, BlockCache
 * }</pre>
 *
 * The index can always be rebuilt from the log, so corrupt files are never patched. If the index
 * finds a corrupt file at startup, it is cleared, and the state machine replays the log into it.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.storage;

import org.jspecify.annotations.NullMarked;
