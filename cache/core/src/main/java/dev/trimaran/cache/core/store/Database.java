package dev.trimaran.cache.core.store;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.SoftTtls;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One database. This class implements the {@link Keyspace} interface on top of the storage
 * structures in {@link Entries}.
 *
 * <p>Each entry is stored as a <i>record</i> in a large byte array, and is identified by a
 * <i>handle</i>, which is the record's address. A short string is stored <i>inline</i>, in the
 * record itself. A long string or a collection is stored in a separate {@link OverflowValue}.
 */
final class Database implements Keyspace {
  // A standalone cache's cursor is a fingerprint of the hash function (13 bits), followed by the
  // high 40 bits of an index cursor. It stays below 2^53 for JavaScript clients.
  private static final int FINGERPRINT_SHIFT = 40;
  private static final int MAX_FINGERPRINT = (1 << 13) - 1;
  private static final int DROPPED_BITS = 8;

  /** The approximate index size per entry, in bytes. */
  private static final int INDEX_BYTES_PER_ENTRY = 10;

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private final RecordAllocator allocator;
  private final Strings strings;
  private final BigKeyDetector bigKeys;
  private final DatabaseSoftTtls softTtls;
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
    softTtls = new DatabaseSoftTtls(state, entries, allocator);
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
    long handle = prefetched(key, offset, length);
    if (handle == ABSENT) {
      handle = locate(key, offset, length, state.hasher.hash(key, offset, length), !state.frozen);
    }
    boolean countsAsHit = access == Access.READ || access == Access.STATS_ONLY;
    if (handle == ABSENT) {
      if (countsAsHit) {
        state.misses++;
        state.listener.readMissed(this, key, offset, length);
      }
      return ABSENT;
    }
    if (countsAsHit) {
      state.hits++;
    }
    if (access == Access.READ || access == Access.WRITE) {
      entries.use(handle);
    }
    return handle;
  }

  @Override
  public void prefetch(Arguments keys, int first, int step) {
    entries.prefetch.read(keys, first, step);
  }

  /** Returns the key's entry if the last prefetch has found it, which saves a second lookup. */
  private long prefetched(byte[] key, int offset, int length) {
    long handle = entries.prefetch.hint(offset);
    return handle != ABSENT && records.hasKey(handle, key, offset, length) && isLive(handle)
        ? handle
        : ABSENT;
  }

  @Override
  public void prefetchMembers(Arguments key, Arguments members) {
    entries.prefetch.readMembers(key, members);
  }

  /**
   * Returns the handle of a key's entry, or {@code ABSENT} if the key does not exist. An expired
   * entry is removed and reported as {@code ABSENT}. The exception is an entry that this node
   * stores only as a replica: it is returned even if it has expired, because only the primary
   * decides when to remove it.
   */
  private long locate(byte[] key, int offset, int length, long hash) {
    return locate(key, offset, length, hash, true);
  }

  /**
   * Returns the handle of a key, or {@code ABSENT}. If {@code removeExpired} is false, an expired
   * entry is reported as absent but is not removed.
   */
  private long locate(byte[] key, int offset, int length, long hash, boolean removeExpired) {
    long handle = entries.index(hash).find(key, offset, length, hash);
    if (handle == ABSENT || !isExpired(records.meta(handle)) || !state.owns(hash)) {
      return handle;
    }
    if (removeExpired) {
      expire(handle);
    }
    return ABSENT;
  }

  private boolean isExpired(long meta) {
    return Long.compareUnsigned(Records.expiryTime(meta), state.now) < 0;
  }

  boolean isLive(long handle) {
    return !isExpired(records.meta(handle));
  }

  // Entries of any type.

  @Override
  public ValueType type(long handle) {
    return Records.kind(records.meta(handle)) == Records.COLLECTION
        ? collection(handle).type()
        : ValueType.STRING;
  }

  @Override
  public long expiryTime(long handle) {
    return Records.expiryTime(records.meta(handle));
  }

  @Override
  public void expiryTime(long handle, long atMs) {
    entries.markLive(handle, atMs, (int) records.meta(handle) & 0xFF);
    entries.bumpVersion(handle);
  }

  @Override
  public SoftTtls softTtls() {
    return softTtls;
  }

  @Override
  public long version(long handle) {
    return records.version(handle);
  }

  @Override
  public byte[] keyArray(long handle) {
    return records.keyArray(handle);
  }

  @Override
  public int keyOffset(long handle) {
    return records.keyOffset(handle);
  }

  @Override
  public int keyLength(long handle) {
    return records.keyLength(handle);
  }

  @Override
  public View key(long handle, View into) {
    return records.key(handle, into);
  }

  @Override
  public void touch(long handle) {
    if (!records.isInline(handle)) {
      bigKeys.changed(handle, entries.overflowTable);
    }
    entries.bumpVersion(handle);
  }

  @Override
  public void remove(long handle) {
    entries.remove(records.hash(handle, state.hasher), handle);
  }

  @Override
  public long rename(long handle, byte[] key, int offset, int length) {
    long hash = state.hasher.hash(key, offset, length);
    long old = locate(key, offset, length, hash);
    long meta = records.meta(handle);
    int flags = (int) meta & ~Records.KEY_OVERFLOW & 0xFF | RecordAllocator.keyFlag(length);
    allocator.prepare(hash, handle);
    long created;
    if (records.isInline(handle) && length <= Records.MAX_INLINE_KEY) {
      int value = length(handle);
      created = allocator.inline(key, offset, length, value, 0);
      int to = records.valueOffset(created);
      System.arraycopy(records.array(handle), offset(handle), records.array(created), to, value);
    } else {
      OverflowValue overflow = toOverflowValue(handle);
      if (overflow.collection == null) {
        flags = flags & ~Records.KIND_MASK | Records.STRING_OVERFLOW;
      }
      created = allocator.overflow(key, offset, length, overflow);
    }
    entries.markLive(created, Records.expiryTime(meta), flags);
    remove(handle);
    entries.install(hash, old, created);
    entries.bumpVersion(created);
    return bigKeys.check(created);
  }

  /**
   * Creates an overflow value that holds an entry's value, for use in a new record. The caller must
   * remove the original entry afterward.
   */
  private OverflowValue toOverflowValue(long handle) {
    OverflowValue created = new OverflowValue();
    if (records.isInline(handle)) {
      int from = offset(handle);
      created.length = length(handle);
      created.bytes = Arrays.copyOfRange(array(handle), from, from + created.length);
    } else {
      OverflowValue existing = records.overflow(handle);
      created.bytes = existing.recall();
      created.length = existing.length;
      created.collection = existing.collection;
      created.softMs = existing.softMs;
    }
    return created;
  }

  // Strings.

  @Override
  public long set(byte[] key, int offset, int length, StringValue value, long expiryMs) {
    long old = prefetched(key, offset, length);
    if (overwrite(old, value, expiryMs)) {
      return old;
    }
    long hash = state.hasher.hash(key, offset, length);
    old = locate(key, offset, length, hash);
    if (overwrite(old, value, expiryMs)) {
      return old;
    }
    allocator.prepare(hash, old);
    long created = strings.create(key, offset, length, value, expiryMs);
    entries.install(hash, old, created);
    return bigKeys.check(created);
  }

  private boolean overwrite(long handle, StringValue value, long expiryMs) {
    boolean fits = handle != ABSENT && strings.overwrite(handle, value, expiryMs);
    if (fits) {
      entries.use(handle);
    }
    return fits;
  }

  @Override
  public byte[] array(long handle) {
    return strings.array(handle);
  }

  @Override
  public @Nullable Loan lend(long handle) {
    return records.isInline(handle) ? null : records.overflow(handle).lend();
  }

  @Override
  public int offset(long handle) {
    return strings.offset(handle);
  }

  @Override
  public int length(long handle) {
    return strings.length(handle);
  }

  @Override
  public boolean isEdited(long handle) {
    return Records.has(records.meta(handle), Records.EDITED);
  }

  @Override
  public void markEdited(long handle) {
    records.meta(handle, records.meta(handle) | Records.EDITED);
  }

  @Override
  public long resize(long handle, int length) {
    return bigKeys.check(strings.resize(handle, length));
  }

  // All other types.

  @Override
  public CollectionValue collection(long handle) {
    CollectionValue collection = records.overflow(handle).collection;
    if (collection == null) {
      throw new InvariantViolation("an entry accessed as a collection does not hold a collection");
    }
    return collection;
  }

  @Override
  public long put(byte[] key, int offset, int length, CollectionValue collection, long expiryMs) {
    long hash = state.hasher.hash(key, offset, length);
    long old = locate(key, offset, length, hash);
    OverflowValue overflow = new OverflowValue();
    overflow.collection = collection;
    long created = allocator.prepare(hash, old).overflow(key, offset, length, overflow);
    entries.markLive(created, expiryMs, Records.COLLECTION | RecordAllocator.keyFlag(length));
    entries.install(hash, old, created);
    return bigKeys.check(created);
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
    return count == 0 ? 0 : Math.max(0, ((entries.expirySum() / count) << 10) - state.now);
  }

  @Override
  public long scan(long cursor, int count, Visitor visitor) {
    return scan(
        cursor,
        count,
        state::isInScope,
        handle -> {
          if (isLive(handle)) {
            visitor.visit(handle);
          }
        });
  }

  @Override
  public long scanForClient(long cursor, int count, Visitor visitor) {
    if (state.isClustered) {
      return scanInCluster(cursor, count, visitor);
    }
    long fingerprint = 1L + Math.floorMod(state.hasher.hash(new byte[0], 0, 0), MAX_FINGERPRINT);
    long from =
        cursor >>> FINGERPRINT_SHIFT == fingerprint
            ? (cursor << DROPPED_BITS) & (Index.END - 1)
            : 0;
    long next = from;
    do { // The shortened cursor must advance.
      next = scan(next, count, visitor);
    } while (next != 0 && next >>> DROPPED_BITS == from >>> DROPPED_BITS);
    return next == 0 ? 0 : (fingerprint << FINGERPRINT_SHIFT) | (next >>> DROPPED_BITS);
  }

  /** The nodes of a cluster use one of two seeds, so one bit of a cursor identifies its seed. */
  private long scanInCluster(long cursor, int count, Visitor visitor) {
    boolean isSharded = state.slots.isSharded();
    if (isSharded && ShardStore.isUnshardedCursor(cursor)) {
      return scanInCluster(0, count, visitor);
    }
    long mark = state.hasPrivateSeed ? ShardStore.PRIVATE_SEED_CURSOR : 0;
    boolean isOwn = (cursor & ShardStore.PRIVATE_SEED_CURSOR) == mark;
    long next = scan(isOwn ? cursor & ~mark : startOfShard(cursor), count, visitor);
    return next == startOfShard(next)
        ? next
        : next | mark | (isSharded ? 0 : ShardStore.UNSHARDED_CURSOR);
  }

  private long startOfShard(long cursor) {
    return state.slots.isSharded() ? ShardStore.firstCursor(ShardStore.shardOfCursor(cursor)) : 0;
  }

  @Override
  public long scanAll(long cursor, int count, Visitor visitor) {
    return state.isClustered
        ? scan(cursor, count, _ -> true, visitor)
        : scan(cursor, count, visitor);
  }

  /**
   * Scans the next batch of entries within one shard (a shard of the keys). Shards that {@code
   * shardFilter} rejects are skipped. When a shard has been scanned completely, the returned cursor
   * points to the start of the next shard.
   */
  private long scan(long cursor, int count, IntPredicate shardFilter, Visitor visitor) {
    if (entries.indexes.length == 1) {
      return shardFilter.test(0) ? entries.indexes[0].scan(cursor, Index.END, count, visitor) : 0;
    }
    int first = ShardStore.shardOfCursor(cursor);
    for (int shard = first; shard < entries.indexes.length; shard++) {
      if (shardFilter.test(shard)) {
        long indexCursor = shard == first ? cursor << ShardStore.DROPPED_BITS & (Index.END - 1) : 0;
        long next = entries.indexes[shard].scan(indexCursor, Index.END, count, visitor);
        return next != 0
            ? ShardStore.firstCursor(shard) | next >>> ShardStore.DROPPED_BITS
            : ShardStore.firstCursor((shard + 1) % entries.indexes.length);
      }
    }
    return 0;
  }

  @Override
  public boolean owns(View key) {
    return state.owned[state.slots.shard(key.array(), key.offset(), key.length())];
  }

  @Override
  public boolean frozen() {
    return state.frozen;
  }

  @Override
  public long randomHandle() {
    return randomEntries.pick();
  }

  @Override
  public int frequency(long handle) {
    int use = Records.accessStats(records.shape(handle));
    return state.policy.ranking() == Policy.Ranking.FREQUENCY
        ? AccessStats.frequency(use, state.clock)
        : AccessStats.counter(use);
  }

  @Override
  public long idleSeconds(long handle) {
    return AccessStats.idleSeconds(Records.accessStats(records.shape(handle)), state.clock);
  }

  @Override
  public void restoreAccessStats(long handle, long idleSeconds, int frequency) {
    long shape = records.shape(handle);
    int use =
        AccessStats.restored(
            Records.accessStats(shape), state.policy.ranking(), idleSeconds, frequency);
    records.shape(handle, Records.withAccessStats(shape, use));
  }

  @Override
  public long bytes(long handle) {
    long sum = Records.size(records.shape(handle)) + INDEX_BYTES_PER_ENTRY;
    return records.isInline(handle) ? sum : sum + records.overflow(handle).accountedBytes;
  }

  @Override
  public void clear() {
    if (state.scope == ShardStore.OWNED) {
      entries.clear();
    } else {
      entries.clear(state.scope);
    }
  }

  /** Removes an expired entry. */
  void expire(long handle) {
    long lateMs = state.now - expiryTime(handle);
    state.listener.expired(this, keyArray(handle), keyOffset(handle), keyLength(handle), lateMs);
    state.expired++;
    remove(handle);
  }

  /**
   * Evicts an entry. If the entry has already expired, it is counted as expired rather than
   * evicted.
   */
  @Override
  public void evict(long handle) {
    if (isExpired(records.meta(handle))) {
      expire(handle);
      return;
    }
    state.listener.evicted(this, keyArray(handle), keyOffset(handle), keyLength(handle));
    state.evicted++;
    entries.remove(records.hash(handle, state.hasher), handle);
  }
}
