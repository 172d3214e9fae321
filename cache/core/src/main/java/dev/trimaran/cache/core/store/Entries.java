package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The storage structures of one database. This class keeps the structures consistent with each
 * other, while {@link Database} implements the semantics of each operation.
 *
 * <p>Each entry is stored as a <i>record</i> in an in-memory {@link Log}, and is identified by a
 * <i>handle</i>, which is the record's address. A record is <i>live</i> while it holds a current
 * entry, and <i>dead</i> otherwise. The structures are:
 *
 * <ul>
 *   <li>two logs that serve as the small and main queues of the S3-FIFO eviction policy;
 *   <li>a third log for the entries that this node stores only as a replica (a node never evicts
 *       such entries on its own);
 *   <li>one {@link Index} for each shard (a shard of the keys);
 *   <li>the table of overflow values, which are values that are too large for a record.
 * </ul>
 */
final class Entries {

  /** The number of entries from which {@link #reindex} estimates the size of each shard. */
  private static final long REINDEX_SAMPLE = 100_000;

  final Records records;
  final OverflowTable overflowTable;
  Index[] indexes;
  final Prefetch prefetch;
  final Log small;
  final Log main;
  final Log replicas;
  final EvictionScan smallScan;
  final EvictionScan mainScan;
  private final Cleaner smallCleaner;
  private final Cleaner mainCleaner;
  private final Cleaner replicaCleaner;
  private final StoreState state;
  private final Database owner;

  /**
   * The total number of entries. {@code ownedCount} and {@code volatileCount} are between 0 and
   * this number.
   */
  private int count;

  /** The number of owned entries, which are the entries for which this node is the primary. */
  private int ownedCount;

  /** The number of entries with a TTL. */
  private int volatileCount;

  private long expirySum;

  Entries(StoreState state, Database owner) {
    this.state = state;
    this.owner = owner;
    overflowTable = new OverflowTable(state.memoryTracker);
    records = new Records(state.slabs, overflowTable);
    indexes = newIndexes(state, records);
    prefetch = new Prefetch(this, state.hasher);
    replicas = new Log(state, owner);
    replicaCleaner = new Cleaner(state, replicas, this);
    small = new Log(state, owner);
    main = new Log(state, owner);
    smallCleaner = new Cleaner(state, small, this);
    mainCleaner = new Cleaner(state, main, this);
    smallScan = new EvictionScan(small, this);
    mainScan = new EvictionScan(main, this);
  }

  private static Index[] newIndexes(StoreState state, Records records) {
    Index[] all = new Index[state.slots.shards()];
    Arrays.setAll(all, _ -> new Index(records, state.hasher, state.memoryTracker));
    return all;
  }

  /** Rebuilds the indexes after the hash function or the shards have changed. No record moves. */
  void reindex() {
    Index[] before = indexes;
    indexes = newIndexes(state, records);
    long[] sampled = new long[indexes.length];
    for (Index each : before) {
      int size = (int) Math.ceilDiv(REINDEX_SAMPLE * each.entries(), Math.max(1, count));
      each.scan(
          0,
          Index.END,
          size,
          handle -> sampled[state.hasher.shard(records.hash(handle, state.hasher))]++);
    }
    long sampleSize = Math.max(1, Arrays.stream(sampled).sum());
    for (int shard = 0; shard < indexes.length; shard++) {
      indexes[shard].reserve(sampled[shard] * count / sampleSize);
    }
    for (Index each : before) {
      each.scan(
          0,
          Index.END,
          Integer.MAX_VALUE,
          handle -> {
            long hash = records.hash(handle, state.hasher);
            index(hash).insert(hash, handle);
          });
      state.memoryTracker.add(-each.bytes());
    }
  }

  Index index(long hash) {
    return indexes[state.hasher.shard(hash)];
  }

  int count() {
    return count;
  }

  int ownedCount() {
    return ownedCount;
  }

  /** Updates {@code ownedCount} after this node has gained or lost the primary role for a shard. */
  void ownershipChanged(int shard) {
    ownedCount += (state.owned[shard] ? 1 : -1) * (int) indexes[shard].entries();
  }

  /**
   * Returns the number of entries that commands can currently see. Depending on {@link
   * StoreState#scope}, these are either the entries of one shard or all owned entries.
   */
  int size() {
    return state.scope == ShardStore.OWNED ? ownedCount : (int) indexes[state.scope].entries();
  }

  /**
   * Returns the handle of an entry chosen uniformly at random. If {@code inScope} is true, the
   * entry is chosen from the entries that {@link #size} counts; otherwise, from all owned entries.
   * At least one such entry must exist.
   */
  long random(boolean inScope) {
    if (indexes.length == 1 || (inScope && state.scope != ShardStore.OWNED)) {
      return indexes[Math.max(0, state.scope)].random(state.randomness);
    }
    long remaining = state.randomness.nextInt(ownedCount);
    for (int shard = 0; ; shard++) {
      remaining -= state.owned[shard] ? indexes[shard].entries() : 0;
      if (remaining < 0) {
        return indexes[shard].random(state.randomness);
      }
    }
  }

  long indexBytes() {
    return Arrays.stream(indexes).mapToLong(Index::bytes).sum();
  }

  int volatileCount() {
    return volatileCount;
  }

  /** Returns the sum of all expiry times, in units of 1,024 ms. */
  long expirySum() {
    return expirySum;
  }

  /**
   * Reserves space for a record, and writes its version, lengths and access statistics. The record
   * counts as dead until {@link #markLive} is called.
   */
  long allocate(Log log, int keyPart, int valuePart, int slack, int use) {
    long shape = Records.shape(use, slack, keyPart, valuePart);
    long handle = log.reserve(Records.size(shape));
    state.written += Records.size(shape);
    records.shape(handle, shape);
    records.meta(handle, 0);
    records.version(handle, state.versions.getAsLong());
    return handle;
  }

  /** Makes a record live, or changes the expiry time and flags of a live record. */
  void markLive(long handle, long expiryMs, int flags) {
    account(records.meta(handle), -1);
    long meta = Records.metaOf(expiryMs, flags);
    records.meta(handle, meta);
    account(meta, 1);
    if (Records.expiryTime(meta) >= 0) {
      state.armTimer(handle, Records.expiryTime(meta));
    }
  }

  /** Marks a record as dead without freeing its overflow value. */
  private void markDead(long handle) {
    prefetch.forgetHints();
    account(records.meta(handle), -1);
    records.meta(handle, 0);
    state.slabs.of(handle).log.markDead(handle, Records.size(records.shape(handle)));
  }

  /** Copies a record to the end of a log and points the index at the copy. */
  long move(long handle, int size, Log target) {
    return move(records.hash(handle, state.hasher), handle, size, target);
  }

  /** Moves a record whose key hash is already known. */
  long move(long hash, long handle, int size, Log target) {
    prefetch.forgetHints();
    long newHandle = target.reserve(size);
    System.arraycopy(
        records.array(handle),
        Records.offset(handle),
        records.array(newHandle),
        Records.offset(newHandle),
        size);
    index(hash).move(hash, handle, newHandle);
    long expiryTime = Records.expiryTime(records.meta(handle));
    records.meta(handle, 0);
    state.slabs.of(handle).log.markDead(handle, size);
    if (expiryTime >= 0) {
      state.armTimer(newHandle, expiryTime);
    }
    return newHandle;
  }

  void bumpVersion(long handle) {
    records.version(handle, state.versions.getAsLong());
  }

  /** Updates the entry's access statistics, which the eviction policy uses. */
  void use(long handle) {
    long shape = records.shape(handle);
    int before = Records.accessStats(shape);
    int after = state.afterAccess(before);
    if (after != before) {
      records.shape(handle, Records.withAccessStats(shape, after));
    }
  }

  /**
   * Points the index at an entry's new record. Frees the entry's previous record, unless {@code
   * old} is {@code ABSENT}.
   */
  void install(long hash, long old, long newHandle) {
    if (old == Keyspace.ABSENT) {
      index(hash).insert(hash, newHandle);
      count(hash, 1);
      state.listener.created(owner, newHandle);
    } else {
      index(hash).move(hash, old, newHandle);
      free(old);
    }
  }

  private void count(long hash, int delta) {
    count += delta;
    ownedCount += state.owns(hash) ? delta : 0;
  }

  void remove(long hash, long handle) {
    index(hash).remove(hash, handle);
    count(hash, -1);
    state.removals++;
    free(handle);
  }

  private void free(long handle) {
    if (!records.isInline(handle)) {
      overflowTable.remove(records.overflowId(handle));
    }
    markDead(handle);
  }

  /** Performs pending compaction of the logs, processing up to {@code max} bytes per log. */
  void clean(int max) {
    check();
    smallCleaner.run(small.takeDebt(max));
    mainCleaner.run(main.takeDebt(max));
    replicaCleaner.run(replicas.takeDebt(max));
  }

  /**
   * Verifies the counters. This check runs between commands, and only when compaction is pending.
   */
  private void check() {
    Checks.that(
        ownedCount >= 0 && volatileCount >= 0 && Math.max(ownedCount, volatileCount) <= count,
        "the owned and TTL entry counts must be between 0 and the total count",
        ownedCount,
        volatileCount);
  }

  /**
   * Compacts up to {@code maxBytes} bytes of each log, even if no compaction is pending. Returns
   * whether any work was done.
   */
  boolean reclaim(int maxBytes) {
    return smallCleaner.run(maxBytes) | mainCleaner.run(maxBytes) | replicaCleaner.run(maxBytes);
  }

  /** Compacts up to {@code maxBytes} bytes of the replica log. Returns whether it did any work. */
  boolean reclaimReplicas(int maxBytes) {
    return replicaCleaner.run(maxBytes);
  }

  void clear() {
    prefetch.forgetHints();
    small.clear();
    main.clear();
    replicas.clear();
    replicaCleaner.reset();
    smallCleaner.reset();
    mainCleaner.reset();
    smallScan.reset();
    mainScan.reset();
    Arrays.stream(indexes).forEach(Index::clear);
    overflowTable.clear();
    volatileCount = 0;
    count = 0;
    ownedCount = 0;
    state.removals++;
    expirySum = 0;
  }

  /**
   * Removes the entries of a shard that match a predicate. Only the part of the index between the
   * scan cursors {@code from} and {@code end} is examined.
   *
   * @param shouldRemove called for each entry before removal; returns whether to remove it
   */
  void removeAll(int shard, long from, long end, LongPredicate shouldRemove) {
    LongStream.Builder found = LongStream.builder();
    indexes[shard].scan(from, end, Integer.MAX_VALUE, found::add);
    found
        .build()
        .filter(shouldRemove)
        .forEach(handle -> remove(records.hash(handle, state.hasher), handle));
  }

  /** Removes all entries of a shard. */
  void clear(int shard) {
    if (indexes.length == 1) {
      clear();
    } else {
      removeAll(shard, 0, Index.END, _ -> true);
    }
  }

  /** Returns the total size of the two eviction queues, in bytes. */
  long bytes() {
    return small.bytes() + main.bytes();
  }

  private void account(long meta, int sign) {
    long expiryTime = Records.expiryTime(meta);
    if (Records.kind(meta) != 0 && expiryTime >= 0) {
      volatileCount += sign;
      expirySum += sign * (expiryTime >> 10);
    }
  }
}
