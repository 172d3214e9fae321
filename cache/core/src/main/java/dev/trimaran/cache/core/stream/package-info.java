/**
 * The stream type and its commands. A stream is a sequence of entries ordered by ID, with consumer
 * groups that distribute the entries among their consumers.
 *
 * <pre>
 *   StreamValue -+- StreamEntries   first ID -&gt; StreamChunk   names | entry | entry | ...
 *                +- ConsumerGroup -+- IdTable         ID -&gt; consumer, time, deliveries
 *                                  +- GroupConsumer   IdTable of the consumer's IDs
 * </pre>
 *
 * <p>A chunk has the same encoding and the same boundaries as a Redis stream node. Trimming by
 * whole chunks therefore removes the same entries as in Redis, and {@code DUMP} can copy the bytes
 * unchanged.
 *
 * <p>Changes are journaled as single-key requests whose results depend on neither the clock nor the
 * chunk boundaries ({@link dev.trimaran.cache.core.stream.StreamJournal}). The times at which a
 * consumer was last seen and last active are the only state that changes without being journaled.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.stream;

import org.jspecify.annotations.NullMarked;
