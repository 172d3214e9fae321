/**
 * The store, which holds all entries of a cache. It must be used by a single thread.
 *
 * <pre>
 *   key -> hash -> Index -> handle -> Slabs -> record: version, expiry, usage, key, value
 *                                       |                                           |
 *                    Log: small, main --+               OverflowTable: long strings, collections
 * </pre>
 *
 * <p>An entry is a record in a large byte array, called a slab, rather than a Java object. Millions
 * of entries therefore add no work for the garbage collector. An entry's handle consists of a slab
 * number and an offset in that slab. Slabs are chained into logs. If a new value does not fit in
 * the existing record, a new record is appended to a log and the old record becomes dead. Cleaning
 * reclaims that space: it copies the live records out of a slab with many dead records, and frees
 * the slab.
 *
 * <p>Each database has two logs that serve as the queues of the S3-FIFO eviction policy. New keys
 * are appended to the small log, and eviction moves keys that have been accessed again to the main
 * log. Expiry uses one timer for each page of a slab instead of one for each entry, so most TTL
 * changes need no timer update.
 *
 * <p>In a cluster, each virtual node has its own index, and only its primary expires or evicts its
 * entries; see {@link dev.trimaran.cache.core.store.VNodeStore}. An entry is <i>owned</i> if this
 * node is its primary.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The index has exactly one handle for each live record.
 *   <li>{@code 0 <= live <= filled <= bytes} for each log, and {@code 0 <= live <= end} for each
 *       slab.
 *   <li>A page's timer is due no later than the earliest expiry time of its owned entries.
 *   <li>{@link dev.trimaran.cache.core.store.Ledger} accounts for every byte in use.
 * </ul>
 *
 * <p>Start with {@link dev.trimaran.cache.core.store.Store}, then read {@link
 * dev.trimaran.cache.core.store.Database}. See docs/internals/cache.md.
 */
@NullMarked
package dev.trimaran.cache.core.store;

import org.jspecify.annotations.NullMarked;
