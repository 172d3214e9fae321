/**
 * Stores the event index on disk. The index is divided into segments. A segment grows in memory, is
 * written to a file in the background when it is full, and is reopened when the node restarts.
 *
 * <pre>{@code
 * new events --> EventIndex --full segment--> SegmentSealer --> index/<first position>.idx
 * }</pre>
 *
 * <p>Readers obtain an {@code IndexView}, which covers both the segments in memory and those in
 * files. The files are read through {@code IndexFiles}, which keeps recently used blocks in {@code
 * IndexCaches}.
 *
 * <p>The index can always be rebuilt from the log, so corrupt files are never patched. If a file is
 * missing at startup, the whole index is cleared, and the state machine rebuilds it by replaying
 * the log.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.storage;

import org.jspecify.annotations.NullMarked;
