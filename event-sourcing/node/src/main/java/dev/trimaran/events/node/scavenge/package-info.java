/**
 * Frees the disk space of events that are no longer visible to any reader. A scavenge point in the
 * log determines which events are removed. Each node then rewrites its own log, one segment at a
 * time, while it continues to serve clients.
 *
 * <pre>
 *   ScavengeRuns -> log -> machine -> Scavenger -> SegmentCleaner -> LogRewriter
 *                                         |
 *                                         +-> ScavengeHistory -> log
 * </pre>
 *
 * See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.scavenge;

import org.jspecify.annotations.NullMarked;
