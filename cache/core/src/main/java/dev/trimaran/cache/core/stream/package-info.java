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
 * <p>Consecutive entries are packed into <i>chunks</i>. A chunk has the same encoding and the same
 * boundaries as a node of a Redis stream. Trimming by whole chunks therefore removes the same
 * entries as in Redis, and {@code DUMP} can copy the bytes unchanged.
 *
 * <p>Changes are written to the append-only log and to replicas as deterministic requests; see
 * {@link dev.trimaran.cache.core.stream.StreamJournal}. Each of these requests accesses a single
 * key, and its result depends on neither the clock nor the chunk boundaries. Only two values change
 * without being logged: the time at which a consumer was last seen, and the time at which it was
 * last active.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.stream;

import org.jspecify.annotations.NullMarked;
