/**
 * Streams: entries in the order of their ids, and groups of consumers that share them.
 *
 * <pre>
 *   StreamValue -+- StreamEntries   first id -&gt; StreamChunk   names | entry | entry | ...
 *                +- ConsumerGroup -+- IdTable         id -&gt; consumer, time, deliveries
 *                                  +- GroupConsumer   IdTable of its own ids
 * </pre>
 *
 * <p>A chunk has the bytes of Redis's node, and ends where that would. So trimming by whole chunks
 * removes what Redis removes, and {@code DUMP} copies the bytes.
 *
 * <p>The journal gets only requests whose result depends on neither the clock nor the borders of
 * chunks, each about one key ({@link dev.trimaran.cache.core.stream.StreamJournal}). The one thing
 * that changes without it is the time at which a consumer was last seen.
 *
 * <p>More in docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.stream;

import org.jspecify.annotations.NullMarked;
