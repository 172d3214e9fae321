/**
 * Reads applied events by locating them in the index and fetching them from the log.
 *
 * <pre>
 *   LogEventReader -> AllReads, StreamReads, LinkReads -> EventFetcher -> EntryCursor
 *                                                                         |
 *                                         recent commands in memory, or the log on disk
 * </pre>
 *
 * See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.read;

import org.jspecify.annotations.NullMarked;
