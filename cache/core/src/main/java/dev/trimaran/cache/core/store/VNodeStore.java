package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.ring.Slots;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store as a cluster sees it: virtual nodes, of which this node owns some and has copies of
 * others. Each is divided into ranges of hashes, in which two nodes compare it.
 *
 * <p>Nothing here lets an entry expire, counts as a use, or is reported to the store's listener.
 */
public final class VNodeStore {

  /** The scope of all virtual nodes that this node owns. */
  public static final int OWNED = -1;

  /**
   * A cursor of {@code SCAN} is the virtual node before the first bits of the hash. It drops some,
   * and stays below 2^53: clients in JavaScript keep it in a double.
   */
  static final int DROPPED_BITS = 4;

  private static final int HASH_BITS = 48 - DROPPED_BITS;
  private static final long LEAST_RESERVE = 4 << 20;

  /** Sees an entry; it must not change the store. */
  public interface EntryVisitor {
    void visit(Keyspace keys, long place);
  }

  private final Store store;
  private final StoreState state;
  private final @Nullable Database[] databases;
  private final Evictor evictor;
  private final Adoption adoption;

  VNodeStore(Store store, @Nullable Database[] databases, Evictor evictor, Adoption adoption) {
    this.store = store;
    state = store.state();
    this.databases = databases;
    this.evictor = evictor;
    this.adoption = adoption;
  }

  /** The virtual node in which a scan of spread keys goes on; may be one that does not exist. */
  public static int vnodeOfCursor(long cursor) {
    return (int) (cursor >>> HASH_BITS);
  }

  public static long firstCursor(int vnode) {
    return (long) vnode << HASH_BITS;
  }

  public Databases databases() {
    return store;
  }

  public Slots slots() {
    return state.slots;
  }

  /** Sets whether this node is the primary of a virtual node. */
  public void own(int vnode, boolean is) {
    if (state.owned[vnode] == is) {
      return;
    }
    state.owned[vnode] = is;
    inUse().forEach(database -> database.entries().ownershipChanged(vnode));
    if (is && count(vnode) > 0) {
      adoption.add(vnode);
    }
  }

  /**
   * Sets what {@code DBSIZE}, {@code SCAN}, {@code FLUSHDB} and their like work on.
   *
   * @param vnode or {@link #OWNED}
   * @param fullElsewhere whether a copy has no room, so that there is none here either
   */
  public void scope(int vnode, boolean fullElsewhere) {
    state.scope = vnode;
    state.fullElsewhere = fullElsewhere;
  }

  /** Sets the time that an effect sees, and returns the one before. No timer follows it. */
  public long pretend(long nowMs) {
    long before = state.now;
    state.now = nowMs;
    return before;
  }

  /** A number that grows whenever an entry is removed. */
  public long removals() {
    return state.removals;
  }

  private Stream<Database> inUse() {
    return Arrays.stream(databases).filter(Objects::nonNull);
  }

  /** The entries of a virtual node, in all databases. */
  public long count(int vnode) {
    long sum = 0;
    for (Database database : databases) {
      sum += database == null ? 0 : database.entries().indexes[vnode].entries();
    }
    return sum;
  }

  /** All entries, copies included. */
  public long count() {
    return inUse().mapToLong(database -> database.entries().count()).sum();
  }

  public long ownedCount() {
    return inUse().mapToLong(database -> database.entries().ownedCount()).sum();
  }

  /** The place of a key, even if it has expired; or {@link Keyspace#ABSENT}. */
  public long peek(int database, View key) {
    Database of = databases[database];
    long hash = state.hasher.hash(key.array(), key.offset(), key.length());
    return of == null
        ? Keyspace.ABSENT
        : of.entries().index(hash).find(key.array(), key.offset(), key.length(), hash);
  }

  /** The version of a key, even if it has expired; 0 where it is absent. */
  public long version(int database, View key) {
    long place = peek(database, key);
    return place == Keyspace.ABSENT ? 0 : store.database(database).version(place);
  }

  /** How many ranges a virtual node has: as many as slots. */
  public int ranges() {
    return state.slots.width();
  }

  public int range(View key) {
    long hash = state.hasher.hash(key.array(), key.offset(), key.length());
    return (int) ((hash >>> 16) / (Index.END / ranges()));
  }

  private long begin(int range) {
    return Index.END / ranges() * range;
  }

  /** The hash of an entry's key; the same on every node. */
  public long hash(Keyspace keys, long place) {
    return state.hasher.hash(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
  }

  /** Visits all entries of a range, in all databases. */
  public void walk(int vnode, int range, EntryVisitor visitor) {
    for (Database database : databases) {
      if (database != null) {
        database
            .entries()
            .indexes[vnode]
            .scan(
                begin(range),
                begin(range + 1),
                Integer.MAX_VALUE,
                place -> visitor.visit(database, place));
      }
    }
  }

  /**
   * Removes the entries of a range whose version {@code goes} accepts.
   *
   * @param visitor sees each before it is removed
   */
  public void remove(int vnode, int range, LongPredicate goes, EntryVisitor visitor) {
    inUse()
        .forEach(database ->
            database
                .entries()
                .removeAll(
                    vnode,
                    begin(range),
                    begin(range + 1),
                    place -> {
                      boolean is = goes.test(database.version(place));
                      if (is) {
                        visitor.visit(database, place);
                      }
                      return is;
                    }));
  }

  /** Removes all entries of a virtual node. */
  public void clear(int vnode) {
    inUse().forEach(database -> database.entries().clear(vnode));
  }

  /** The bytes by which the store is beyond its limit. */
  public long excess() {
    return evictor.excess();
  }

  /**
   * Whether it is so far beyond its limit that it takes no more copies: a quarter of it, or an
   * eighth of its heap.
   */
  public boolean isPastReserve() {
    long used = state.usedBytes();
    return used - evictor.limit() > Math.max(LEAST_RESERVE, evictor.limit() / 4)
        || used - state.memory > state.memory / 8;
  }

  /** Evicts about so many bytes of owned entries, and reports them; false where none can go. */
  public boolean giveUp(long bytes) {
    return evictor.giveUp(bytes);
  }
}
