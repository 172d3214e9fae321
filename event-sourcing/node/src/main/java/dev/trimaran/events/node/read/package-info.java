/**
 * Reads applied events by locating them in the index and fetching them from the log. A read passes
 * through these layers:
 *
 * <ol>
 *   <li>{@code LogEventReader} is the entry point.
 *   <li>{@code AllReads}, {@code StreamReads}, {@code LinkReads} or {@code QueryReads} determines
 *       the positions of the requested events.
 *   <li>{@code EventFetcher} maps those positions to log entries.
 *   <li>{@code EntryEvents} decodes the events that fit into the page, from memory if their entry
 *       is recent and otherwise from disk.
 * </ol>
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.read;

import org.jspecify.annotations.NullMarked;
