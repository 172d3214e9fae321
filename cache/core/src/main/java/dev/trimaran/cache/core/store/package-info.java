/**
 * The store: all entries of a cache, for one writer.
 *
 * <pre>
 *   key -> hash -> Index -> place -> Slabs -> record: version, deadline, use, key, value
 *                                      |                                        |
 *                   Log: small, main --+            OverflowTable: long strings, collections
 * </pre>
 *
 * <p>An entry is a record in a byte array, not an object: millions of entries cost the garbage
 * collector nothing. A {@code place} is the number of a slab and an offset in it. A value that does
 * not fit over the old one gets a new record at the end of a log, and the old record is dead.
 * Cleaning copies the live records of a wasteful slab, and frees the slab.
 *
 * <p>Each database has two logs, and these are the queues of S3-FIFO: new keys go to the small one,
 * and eviction moves those that were used again to the main one. Deadlines have timers for pages of
 * a slab, not for entries, so most changes of a deadline cost nothing.
 *
 * <p>In a cluster each virtual node has an index of its own, and only the primary removes what has
 * expired or must give way: see {@link dev.trimaran.cache.core.store.VNodeStore}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The index has exactly one place for each live record.
 *   <li>{@code 0 <= live <= filled <= bytes} for each log, {@code 0 <= live <= end} for each slab.
 *   <li>The timer of a page is not later than the earliest deadline of its owned entries.
 *   <li>{@link dev.trimaran.cache.core.store.Ledger} counts every byte that is held.
 * </ul>
 *
 * <p>Begin at {@link dev.trimaran.cache.core.store.Store}, then {@link
 * dev.trimaran.cache.core.store.Database}. More in docs/internals/cache.md, sections "Records",
 * "Deadlines" and "Eviction".
 */
@NullMarked
package dev.trimaran.cache.core.store;

import org.jspecify.annotations.NullMarked;
