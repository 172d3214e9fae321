package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The storage structures of one database: two logs that are the small and main queues of S3-FIFO, a
 * third log for replicated entries, which are never evicted locally, one index per virtual node,
 * and the overflow values. This class keeps these structures consistent, while {@link Database}
 * implements the semantics of each operation.
 */
final class Entries {

  final Records records;
  final OverflowTable overflowTable;
  final Index[] indexes;
  final Prefetch prefetch;
  final Log small;
  final Log main;
  final Log copies;
  final EvictionScan smallScan;
  final EvictionScan mainScan;
  private final Cleaner smallCleaner;
  private final Cleaner mainCleaner;
  private final Cleaner copyCleaner;
  private final StoreState state;
  private final Database owner;

  /**
   * The numbers of all entries, of owned entries, and of entries with a TTL. Each is between 0 and
   * {@code count}.
   */
  private int count;

  private int ownedCount;
  private int volatileCount;

  private long lifetimes;

  Entries(StoreState state, Database owner) {
    this.state = state;
    this.owner = owner;
    overflowTable = new OverflowTable(state.ledger);
    records = new Records(state.slabs, overflowTable);
    indexes = new Index[state.slots.vnodes()];
    Arrays.setAll(indexes, _ -> new Index(records, state.hasher, state.ledger));
    prefetch = new Prefetch(this, state.hasher);
    copies = new Log(state, owner);
    copyCleaner = new Cleaner(state, copies, this);
    small = new Log(state, owner);
    main = new Log(state, owner);
    smallCleaner = new Cleaner(state, small, this);
    mainCleaner = new Cleaner(state, main, this);
    smallScan = new EvictionScan(small, this);
    mainScan = new EvictionScan(main, this);
  }

  Index index(long hash) {
    return indexes[state.hasher.vnode(hash)];
  }

  int count() {
    return count;
  }

  int ownedCount() {
    return ownedCount;
  }

  /**
   * Updates the counts after this node has become, or stopped being, the primary of a virtual node.
   */
  void ownershipChanged(int vnode) {
    ownedCount += (state.owned[vnode] ? 1 : -1) * (int) indexes[vnode].entries();
  }

  /** Returns the number of entries in the current scope. */
  int size() {
    return state.scope == VNodeStore.OWNED ? ownedCount : (int) indexes[state.scope].entries();
  }

  /**
   * Returns the handle of a uniformly random entry, either in the current scope or among all owned
   * entries. At least one must exist.
   */
  long random(boolean inScope) {
    if (indexes.length == 1 || (inScope && state.scope != VNodeStore.OWNED)) {
      return indexes[Math.max(0, state.scope)].random(state.randomness);
    }
    long left = state.randomness.nextInt(ownedCount);
    for (int vnode = 0; ; vnode++) {
      left -= state.owned[vnode] ? indexes[vnode].entries() : 0;
      if (left < 0) {
        return indexes[vnode].random(state.randomness);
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
  long lifetimes() {
    return lifetimes;
  }

  /**
   * Reserves a record and sets its version and shape; the record is dead until {@link #markLive}.
   */
  long allocate(Log log, int keyPart, int valuePart, int slack, int use) {
    long shape = Records.shape(use, slack, keyPart, valuePart);
    long place = log.reserve(Records.size(shape));
    state.written += Records.size(shape);
    records.shape(place, shape);
    records.meta(place, 0);
    records.version(place, state.versions.getAsLong());
    return place;
  }

  /** Makes a record live, or changes the expiry time and flags of a live record. */
  void markLive(long place, long deadlineMs, int flags) {
    account(records.meta(place), -1);
    long meta = Records.metaOf(deadlineMs, flags);
    records.meta(place, meta);
    account(meta, 1);
    if (Records.deadline(meta) >= 0) {
      state.armTimer(place, Records.deadline(meta));
    }
  }

  /** Marks a record as dead without freeing its overflow value. */
  private void markDead(long place) {
    account(records.meta(place), -1);
    records.meta(place, 0);
    state.slabs.of(place).log.markDead(place, Records.size(records.shape(place)));
  }

  /** Copies a record to the end of a log and points the index at the copy. */
  long move(long place, int size, Log to) {
    return move(records.hash(place, state.hasher), place, size, to);
  }

  /** Moves a record whose key hash is already known. */
  long move(long hash, long place, int size, Log to) {
    long made = to.reserve(size);
    System.arraycopy(
        records.array(place),
        Records.offset(place),
        records.array(made),
        Records.offset(made),
        size);
    index(hash).move(hash, place, made);
    long deadline = Records.deadline(records.meta(place));
    records.meta(place, 0);
    state.slabs.of(place).log.markDead(place, size);
    if (deadline >= 0) {
      state.armTimer(made, deadline);
    }
    return made;
  }

  void stamp(long place) {
    records.version(place, state.versions.getAsLong());
  }

  /** Records an access to the entry for eviction. */
  void use(long place) {
    long shape = records.shape(place);
    int before = Records.use(shape);
    int after = state.used(before);
    if (after != before) {
      records.shape(place, Records.withUse(shape, after));
    }
  }

  /** Points the index at the new record of an entry, and frees the old one if there is any. */
  void settle(long hash, long old, long made) {
    if (old == Keyspace.ABSENT) {
      index(hash).insert(hash, made);
      count(hash, 1);
      state.listener.created(owner, made);
    } else {
      index(hash).move(hash, old, made);
      free(old);
    }
  }

  private void count(long hash, int more) {
    count += more;
    ownedCount += state.owns(hash) ? more : 0;
  }

  void remove(long hash, long place) {
    index(hash).remove(hash, place);
    count(hash, -1);
    state.removals++;
    free(place);
  }

  private void free(long place) {
    if (!records.isInline(place)) {
      overflowTable.remove(records.handle(place));
    }
    markDead(place);
  }

  /** Performs pending cleaning work, up to {@code most} bytes per log. */
  void clean(int most) {
    check();
    smallCleaner.run(small.due(most));
    mainCleaner.run(main.due(most));
    copyCleaner.run(copies.due(most));
  }

  /** Verifies the counters. Runs between commands, and only when cleaning is pending. */
  private void check() {
    Checks.that(
        ownedCount >= 0 && volatileCount >= 0 && Math.max(ownedCount, volatileCount) <= count,
        "the owned entries and the entries with a TTL are subsets of all entries",
        ownedCount,
        volatileCount);
  }

  /**
   * Cleans up to {@code walk} bytes of each log, even if no cleaning is pending. Returns whether
   * any work was done.
   */
  boolean reclaim(int walk) {
    return smallCleaner.run(walk) | mainCleaner.run(walk) | copyCleaner.run(walk);
  }

  void clear() {
    small.clear();
    main.clear();
    copies.clear();
    copyCleaner.reset();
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
    lifetimes = 0;
  }

  /**
   * Removes the entries of a virtual node that lie between two cursors and match a predicate.
   *
   * @param goes called for each entry before removal; returns whether to remove it
   */
  void removeAll(int vnode, long from, long end, LongPredicate goes) {
    LongStream.Builder found = LongStream.builder();
    indexes[vnode].scan(from, end, Integer.MAX_VALUE, found::add);
    found.build().filter(goes).forEach(place -> remove(records.hash(place, state.hasher), place));
  }

  /** Removes all entries of a virtual node. */
  void clear(int vnode) {
    if (indexes.length == 1) {
      clear();
    } else {
      removeAll(vnode, 0, Index.END, _ -> true);
    }
  }

  /** Returns the total size of the two eviction queues, in bytes. */
  long bytes() {
    return small.bytes() + main.bytes();
  }

  private void account(long meta, int sign) {
    long deadline = Records.deadline(meta);
    if (Records.kind(meta) != 0 && deadline >= 0) {
      volatileCount += sign;
      lifetimes += sign * (deadline >> 10);
    }
  }
}
