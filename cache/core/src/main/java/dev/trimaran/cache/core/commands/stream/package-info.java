/**
 * The stream type and its commands. A stream is a sequence of entries ordered by ID, with consumer
 * groups that distribute the entries among their consumers. An entry is <i>pending</i> while it has
 * been delivered to a consumer but not yet acknowledged.
 *
 * <pre>
 *   StreamValue              one stream
 *     +- StreamEntries       the chunks of the stream, sorted by ID
 *     |    +- StreamChunk    consecutive entries, packed into one array
 *     +- ConsumerGroup       one consumer group
 *          +- IdTable        for each pending entry: consumer, delivery time, delivery count
 *          +- GroupConsumer  one consumer, with the IDs of its pending entries
 * </pre>
 *
 * <p>Redis also packs consecutive entries together, into units that it calls nodes. A chunk has the
 * same encoding as a Redis node and holds the same entries. Trimming by whole chunks therefore
 * removes the same entries as in Redis, and {@code DUMP} can copy the bytes unchanged.
 *
 * <p>Changes are written to the append-only log and to replicas as deterministic requests; see
 * {@link dev.trimaran.cache.core.commands.stream.StreamJournal}. Each of these requests accesses a
 * single key, and its result depends on neither the clock nor the chunk boundaries. Only two values
 * change without being logged: the time at which a consumer last tried to read, and the time at
 * which it last received an entry.
 *
 * <p>See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.commands.stream;

import org.jspecify.annotations.NullMarked;
