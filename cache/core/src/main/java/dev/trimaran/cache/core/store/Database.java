package dev.trimaran.cache.core.store;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.eviction.Policy;
import dev.trimaran.cache.core.eviction.Use;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.CollectionValue;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.keyspace.SoftDeadlines;
import dev.trimaran.cache.core.keyspace.StringValue;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.View;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * One database. Implements the commands' {@link Keyspace} interface on top of the records, indexes
 * and logs.
 */
final class Database implements Keyspace {

  /** The approximate index size per entry, in bytes. */
  private static final int INDEX_SHARE = 10;

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private final RecordAllocator allocator;
  private final Strings strings;
  private final BigKeyDetector bigKeys;
  private final DatabaseSoftDeadlines softDeadlines;
  private int number;
  private final RandomEntries randomEntries;

  Database(StoreState state, int number) {
    this.state = state;
    this.number = number;
    entries = new Entries(state, this);
    records = entries.records;
    allocator = new RecordAllocator(state, entries);
    strings = new Strings(state, entries, allocator);
    bigKeys = new BigKeyDetector(state, this, records);
    softDeadlines = new DatabaseSoftDeadlines(state, entries, allocator);
    randomEntries = new RandomEntries(state, this);
  }

  Entries entries() {
    return entries;
  }

  @Override
  public int number() {
    return number;
  }

  void number(int other) {
    number = other;
  }

  // Lookup.

  @Override
  public long find(byte[] key, int offset, int length, Access access) {
    long place = locate(key, offset, length, state.hasher.hash(key, offset, length), !state.frozen);
    boolean counted = access == Access.READ || access == Access.GLANCE;
    if (place == ABSENT) {
      if (counted) {
        state.misses++;
        state.listener.absent(this, key, offset, length);
      }
      return ABSENT;
    }
    if (counted) {
      state.hits++;
    }
    if (access == Access.READ || access == Access.WRITE) {
      entries.use(place);
    }
    return place;
  }

  @Override
  public void prefetch(Arguments keys, int first, int step) {
    entries.prefetch.read(keys, first, step);
  }

  @Override
  public void prefetchMembers(Arguments key, Arguments members) {
    entries.prefetch.readMembers(key, members);
  }

  /**
   * Returns the handle of a key. An expired entry is removed, unless it is a replica, whose removal
   * is left to its primary.
   */
  private long locate(byte[] key, int offset, int length, long hash) {
    return locate(key, offset, length, hash, true);
  }

  /**
   * Returns the handle of a key. If {@code removes} is false, an expired entry is hidden rather
   * than removed.
   */
  private long locate(byte[] key, int offset, int length, long hash, boolean removes) {
    long place = entries.index(hash).find(key, offset, length, hash);
    if (place == ABSENT || !isExpired(records.meta(place)) || !state.owns(hash)) {
      return place;
    }
    if (removes) {
      expire(place);
    }
    return ABSENT;
  }

  private boolean isExpired(long meta) {
    return Long.compareUnsigned(Records.deadline(meta), state.now) < 0;
  }

  boolean isLive(long place) {
    return !isExpired(records.meta(place));
  }

  // Entries of any type.

  @Override
  public ValueType type(long place) {
    return Records.kind(records.meta(place)) == Records.COLLECTION
        ? collection(place).type()
        : ValueType.STRING;
  }

  @Override
  public long deadline(long place) {
    return Records.deadline(records.meta(place));
  }

  @Override
  public void deadline(long place, long atMs) {
    entries.markLive(place, atMs, (int) records.meta(place) & 0xFF);
    entries.stamp(place);
  }

  @Override
  public SoftDeadlines soft() {
    return softDeadlines;
  }

  @Override
  public long version(long place) {
    return records.version(place);
  }

  @Override
  public byte[] keyArray(long place) {
    return records.keyArray(place);
  }

  @Override
  public int keyOffset(long place) {
    return records.keyOffset(place);
  }

  @Override
  public int keyLength(long place) {
    return records.keyLength(place);
  }

  @Override
  public void touch(long place) {
    if (!records.isInline(place)) {
      bigKeys.changed(place, entries.overflowTable);
    }
    entries.stamp(place);
  }

  @Override
  public void remove(long place) {
    entries.remove(records.hash(place, state.hasher), place);
  }

  @Override
  public long rename(long place, byte[] key, int offset, int length) {
    long hash = state.hasher.hash(key, offset, length);
    long old = locate(key, offset, length, hash);
    long meta = records.meta(place);
    int flags = (int) meta & ~Records.KEY_OVERFLOW & 0xFF | RecordAllocator.keyFlag(length);
    allocator.replacing(hash, place);
    long made;
    if (records.isInline(place) && length <= Records.LONGEST_KEY) {
      int value = length(place);
      made = allocator.inline(key, offset, length, value, 0);
      int to = records.valueOffset(made);
      System.arraycopy(records.array(place), offset(place), records.array(made), to, value);
    } else {
      OverflowValue overflow = detached(place);
      if (overflow.collection == null) {
        flags = flags & ~Records.KIND | Records.STRING_OVERFLOW;
      }
      made = allocator.overflow(key, offset, length, overflow);
    }
    entries.markLive(made, Records.deadline(meta), flags);
    remove(place);
    entries.settle(hash, old, made);
    entries.stamp(made);
    return bigKeys.check(made);
  }

  /**
   * Returns the value of an entry that is about to be removed as an overflow value for a new
   * record.
   */
  private OverflowValue detached(long place) {
    OverflowValue made = new OverflowValue();
    if (records.isInline(place)) {
      int from = offset(place);
      made.length = length(place);
      made.bytes = Arrays.copyOfRange(array(place), from, from + made.length);
    } else {
      OverflowValue own = records.overflow(place);
      made.bytes = own.bytes;
      made.length = own.length;
      made.collection = own.collection;
      made.softMs = own.softMs;
    }
    return made;
  }

  // Strings.

  @Override
  public long set(byte[] key, int offset, int length, StringValue value, long deadlineMs) {
    long hash = state.hasher.hash(key, offset, length);
    long old = locate(key, offset, length, hash);
    if (old != ABSENT && strings.overwrite(old, value, deadlineMs)) {
      entries.use(old);
      return old;
    }
    allocator.replacing(hash, old);
    long made = strings.make(key, offset, length, value, deadlineMs);
    entries.settle(hash, old, made);
    return bigKeys.check(made);
  }

  @Override
  public byte[] array(long place) {
    return strings.array(place);
  }

  @Override
  public int offset(long place) {
    return strings.offset(place);
  }

  @Override
  public int length(long place) {
    return strings.length(place);
  }

  @Override
  public boolean edited(long place) {
    return Records.has(records.meta(place), Records.EDITED);
  }

  @Override
  public void edit(long place) {
    records.meta(place, records.meta(place) | Records.EDITED);
  }

  @Override
  public long resize(long place, int length) {
    return bigKeys.check(strings.resize(place, length));
  }

  // All other types.

  @Override
  public CollectionValue collection(long place) {
    CollectionValue collection = records.overflow(place).collection;
    if (collection == null) {
      throw new InvariantViolation("an entry accessed as a collection holds a collection");
    }
    return collection;
  }

  @Override
  public long put(byte[] key, int offset, int length, CollectionValue collection, long deadlineMs) {
    long hash = state.hasher.hash(key, offset, length);
    long old = locate(key, offset, length, hash);
    OverflowValue overflow = new OverflowValue();
    overflow.collection = collection;
    long made = allocator.replacing(hash, old).overflow(key, offset, length, overflow);
    entries.markLive(made, deadlineMs, Records.COLLECTION | RecordAllocator.keyFlag(length));
    entries.settle(hash, old, made);
    return bigKeys.check(made);
  }

  // Operations on the whole database.

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public int volatileSize() {
    return (int) ((long) entries.volatileCount() * size() / Math.max(1, entries.count()));
  }

  @Override
  public long averageTtlMs() {
    int count = entries.volatileCount();
    return count == 0 ? 0 : Math.max(0, ((entries.lifetimes() / count) << 10) - state.now);
  }

  @Override
  public long scan(long cursor, int count, Visitor visitor) {
    return scan(
        cursor,
        count,
        state::isInScope,
        place -> {
          if (isLive(place)) {
            visitor.visit(place);
          }
        });
  }

  @Override
  public long scanHeld(long cursor, int count, Visitor visitor) {
    return state.isShared ? scan(cursor, count, _ -> true, visitor) : scan(cursor, count, visitor);
  }

  /**
   * Scans one of the chosen virtual nodes. When that one is finished, the returned cursor points to
   * the start of the next.
   */
  private long scan(long cursor, int count, IntPredicate chosen, Visitor visitor) {
    if (entries.indexes.length == 1) {
      return chosen.test(0) ? entries.indexes[0].scan(cursor, Index.END, count, visitor) : 0;
    }
    int first = VNodeStore.vnodeOfCursor(cursor);
    for (int vnode = first; vnode < entries.indexes.length; vnode++) {
      if (chosen.test(vnode)) {
        long within = vnode == first ? cursor << VNodeStore.DROPPED_BITS & (Index.END - 1) : 0;
        long next = entries.indexes[vnode].scan(within, Index.END, count, visitor);
        return next != 0
            ? VNodeStore.firstCursor(vnode) | next >>> VNodeStore.DROPPED_BITS
            : VNodeStore.firstCursor((vnode + 1) % entries.indexes.length);
      }
    }
    return 0;
  }

  @Override
  public boolean owns(View key) {
    return state.owned[state.slots.vnode(key.array(), key.offset(), key.length())];
  }

  @Override
  public boolean frozen() {
    return state.frozen;
  }

  @Override
  public long randomPlace() {
    return randomEntries.draw();
  }

  @Override
  public int frequency(long place) {
    int use = Records.use(records.shape(place));
    return state.policy.ranking() == Policy.Ranking.FREQUENCY
        ? Use.frequency(use, state.clock)
        : Use.counter(use);
  }

  @Override
  public long idleSeconds(long place) {
    return Use.idleSeconds(Records.use(records.shape(place)), state.clock);
  }

  @Override
  public void restoreUse(long place, long idleSeconds, int frequency) {
    long shape = records.shape(place);
    int use = Use.restored(Records.use(shape), state.policy.ranking(), idleSeconds, frequency);
    records.shape(place, Records.withUse(shape, use));
  }

  @Override
  public long bytes(long place) {
    long sum = Records.size(records.shape(place)) + INDEX_SHARE;
    return records.isInline(place) ? sum : sum + records.overflow(place).accounted;
  }

  @Override
  public void clear() {
    if (state.scope == VNodeStore.OWNED) {
      entries.clear();
    } else {
      entries.clear(state.scope);
    }
  }

  /** Removes an expired entry. */
  void expire(long place) {
    long lateMs = state.now - deadline(place);
    state.listener.expired(this, keyArray(place), keyOffset(place), keyLength(place), lateMs);
    state.expired++;
    remove(place);
  }

  /** Evicts an entry. If it has already expired, it is counted as expired instead. */
  void evict(long place) {
    if (isExpired(records.meta(place))) {
      expire(place);
      return;
    }
    state.listener.evicted(this, keyArray(place), keyOffset(place), keyLength(place));
    state.evicted++;
    entries.remove(records.hash(place, state.hasher), place);
  }
}
