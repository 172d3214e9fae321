/**
 * Scavenging, which frees the disk space of events that are no longer visible to any reader. A
 * scavenge starts with a special event in the log, the <em>scavenge point</em>. It removes the
 * events that were no longer visible at that point. Each node rewrites its own log, one segment at
 * a time, while it continues to serve clients.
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
