/**
 * The store, which holds all entries of a cache. The store must be used by a single thread.
 *
 * <p>An entry is not a Java object. It is stored as a <i>record</i>, a range of bytes in a large
 * byte array that is called a <i>slab</i>. Millions of entries therefore add no work for the
 * garbage collector. An entry is identified by its <i>handle</i>, a {@code long} that consists of
 * the slab number and the record's offset in that slab. Long strings and collections do not fit in
 * a record, so they are stored as separate objects, called <i>overflow values</i>. A lookup takes
 * these steps:
 *
 * <pre>
 *   key -> Index (a hash table) -> handle -> record in a slab
 *                                              contains: version, expiry time, access
 *                                                statistics, key, and a short string value
 *                                              or refers to: an overflow value
 * </pre>
 *
 * <p>Slabs are chained into append-only lists, called <i>logs</i>. These logs exist only in memory
 * and are unrelated to persistence. If a new value does not fit in the entry's existing record, a
 * new record is appended to a log and the old record becomes <i>dead</i>. <i>Cleaning</i>
 * (compaction) reclaims the space of dead records: it copies the live records out of a slab with
 * many dead records, and then frees the slab.
 *
 * <p>Each database has a small log and a main log, which serve as the two queues of the S3-FIFO
 * eviction policy. New keys are appended to the small log. When memory is needed, the oldest keys
 * in that log are evicted, except that a key that has been accessed repeatedly is moved to the main
 * log instead.
 *
 * <p>For expiry, each slab is divided into <i>pages</i> of 2 KiB. There is one timer for each page
 * instead of one for each entry, so most TTL changes need no timer update.
 *
 * <p>In a cluster, the keys are divided into <i>shards</i>, and each shard has its own index. An
 * entry is <i>owned</i> if this server is the primary of the entry's shard. A server expires and
 * evicts only the entries that it owns; see {@link dev.trimaran.cache.core.store.ShardStore}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The index has exactly one handle for each live record.
 *   <li>In each log, the size of the live records is at most the size of all records, which is at
 *       most the size of the slabs ({@code live <= filled <= bytes}). In each slab, the size of the
 *       live records is at most the offset at which the last record ends ({@code 0 <= live <=
 *       end}).
 *   <li>A page's timer is due no later than the earliest expiry time of the page's owned entries.
 *   <li>{@link dev.trimaran.cache.core.store.MemoryTracker} accounts for every byte in use.
 * </ul>
 *
 * <p>To learn the code, start with {@link dev.trimaran.cache.core.store.Store}, then read {@link
 * dev.trimaran.cache.core.store.Database}. See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.store;

import org.jspecify.annotations.NullMarked;
