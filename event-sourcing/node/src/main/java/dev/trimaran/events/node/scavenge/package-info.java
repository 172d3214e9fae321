/**
 * Scavenging, which frees the disk space of events that are no longer visible to any reader. A
 * scavenge starts with a special event in the log, the <em>scavenge point</em>. The scavenge
 * removes the events that were no longer visible at that point. Each node rewrites its own log, one
 * segment at a time, while it continues to serve clients.
 *
 * <ol>
 *   <li>{@code ScavengeRuns} writes the scavenge point to the log.
 *   <li>When a node applies that event, its {@code Scavenger} starts.
 *   <li>The scavenger has each log segment rewritten. {@code SegmentCleaner} removes the event
 *       data.
 *   <li>{@code ScavengeHistory} records the start and the outcome as events.
 * </ol>
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.scavenge;

import org.jspecify.annotations.NullMarked;
