package dev.trimaran.cache.core.store.keyspace;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * One numbered database. A keyspace must be used by a single thread.
 *
 * <p>An entry is identified by a <i>handle</i>. A handle is a plain {@code long}, so a lookup does
 * not allocate an object. The store moves entries in memory, so handles are short-lived. All
 * handles become invalid at the next call to any of these methods:
 *
 * <ul>
 *   <li>the methods that create, replace, resize or remove an entry: {@link #set}, {@link #resize},
 *       {@link #put}, {@link #remove}, {@link #rename} and {@link #clear};
 *   <li>{@link Databases#now(long)}, {@link Databases#makeRoom} and {@link Databases#expire}.
 * </ul>
 *
 * <p>A {@link CollectionValue} stays valid for as long as it is the value of its key.
 *
 * <p>An expired key is treated as nonexistent. A lookup that finds an expired key reports the key
 * to the {@link StoreListener} and removes it. Every change gives the entry a new, higher version
 * number.
 */
public interface Keyspace {

  /** The handle returned for a key that does not exist. */
  long ABSENT = -1;

  /** The expiry time of a key without a TTL. */
  long NO_EXPIRY = -1;

  /** Returns the database number, as used by {@code SELECT}. */
  int number();

  /**
   * Returns the handle of a key's entry, or {@link #ABSENT} if the key does not exist or has
   * expired.
   */
  long find(byte[] key, int offset, int length, Access access);

  /**
   * Prefetches the entries of the given keys into the CPU cache. Prefetching changes no data, but
   * speeds up the lookups that follow.
   *
   * @param first the index of the first key argument
   * @param step the distance between consecutive keys
   */
  default void prefetch(Arguments keys, int first, int step) {}

  /**
   * Prefetches the given members of a collection into the CPU cache. The first element of {@code
   * key} names the collection.
   */
  default void prefetchMembers(Arguments key, Arguments members) {}

  ValueType type(long handle);

  /** Returns the expiry time in milliseconds since the epoch, or {@link #NO_EXPIRY}. */
  long expiryTime(long handle);

  /** Sets the expiry time, which may be in the past. {@link #NO_EXPIRY} removes the TTL. */
  void expiryTime(long handle, long atMs);

  /**
   * Returns the soft TTLs of this database. A soft TTL is the time after which a string value is
   * considered stale, although {@code GET} still returns it.
   */
  default SoftTtls softTtls() {
    return SoftTtls.NONE;
  }

  /** Returns the version of the entry's last change. */
  long version(long handle);

  // The next three methods locate an entry's key within one of the store's arrays. The bytes must
  // not be modified, and are valid for as long as the handle is valid.

  byte[] keyArray(long handle);

  int keyOffset(long handle);

  int keyLength(long handle);

  /** Points the view at an entry's key. */
  default View key(long handle, View into) {
    return into.of(keyArray(handle), keyOffset(handle), keyLength(handle));
  }

  // Strings.

  /** Stores a string, replacing any previous value of any type. Returns the entry's handle. */
  long set(byte[] key, int offset, int length, StringValue value, long expiryMs);

  /**
   * Returns the array that contains the entry's string. The string's bytes may be modified in
   * place.
   */
  byte[] array(long handle);

  /** Lends the entry's string to a reply. Returns null if the string has no array of its own. */
  default @Nullable Loan lend(long handle) {
    return null;
  }

  int offset(long handle);

  int length(long handle);

  /**
   * Returns whether the string has been edited in place, for example by {@code APPEND}. {@code
   * OBJECT ENCODING} reports an edited string as {@code raw}.
   */
  boolean isEdited(long handle);

  /** Marks the string as edited in place. See also {@link #touch}. */
  void markEdited(long handle);

  /**
   * Changes a string's length and marks it as edited. New bytes are zero. Returns the entry's
   * handle, which may have changed.
   */
  long resize(long handle, int length);

  // All other types.

  /** Returns the value of an entry that is not a string. */
  CollectionValue collection(long handle);

  /** Stores a collection, replacing any previous value of any type. Returns the entry's handle. */
  long put(byte[] key, int offset, int length, CollectionValue collection, long expiryMs);

  /**
   * Updates the memory accounting and the version of an entry. Call this method after modifying a
   * value in place. No call is needed after {@link #set}, {@link #resize}, {@link #put} or {@link
   * #expiryTime}.
   */
  void touch(long handle);

  /** Removes an entry. */
  void remove(long handle);

  /** Removes an entry as a shortage of memory would, which also notifies the listeners. */
  void evict(long handle);

  /** Moves an entry, with its value and TTL, to a key that must not exist yet. */
  long rename(long handle, byte[] key, int offset, int length);

  // Operations on the whole database.

  /** Returns the number of entries, including expired entries that have not been removed yet. */
  int size();

  /** Returns the number of entries with a TTL. */
  int volatileSize();

  /** Returns the estimated mean remaining TTL in milliseconds, or 0 if no entry has a TTL. */
  long averageTtlMs();

  /**
   * Visits a batch of unexpired entries. Returns the cursor for the next batch, or 0 if the
   * iteration is complete. The visitor must not modify the store. As with Redis's {@code SCAN}, an
   * entry that exists throughout the iteration is visited at least once, regardless of other
   * changes between calls.
   *
   * @param cursor 0 to start, or the opaque, unsigned cursor returned by the previous call
   * @param count the approximate number of entries to visit
   */
  long scan(long cursor, int count, Visitor visitor);

  /**
   * Works like {@link #scan}, with cursors that a client may still hold after this process has
   * restarted. If the order of the entries has changed, the iteration starts again.
   */
  default long scanForClient(long cursor, int count, Visitor visitor) {
    return scan(cursor, count, visitor);
  }

  /**
   * Works like {@link #scan}, except that in a cluster it also visits expired entries and the
   * entries that this node stores only as a replica.
   */
  default long scanAll(long cursor, int count, Visitor visitor) {
    return scan(cursor, count, visitor);
  }

  /**
   * Returns whether this node is the primary for a key. If not, this node either is a replica for
   * the key or does not store the key at all.
   */
  default boolean owns(View key) {
    return true;
  }

  /**
   * Returns whether removing entries is currently forbidden; see {@link
   * MaintainedDatabases#frozen(boolean)}.
   */
  default boolean frozen() {
    return false;
  }

  /**
   * Returns the handle of an unexpired entry chosen uniformly at random, or {@link #ABSENT} if
   * there is none.
   */
  long randomHandle();

  /** Returns an entry's logarithmic access counter, from 0 to 255 ({@code OBJECT FREQ}). */
  int frequency(long handle);

  /** Returns the number of seconds since an entry was last accessed ({@code OBJECT IDLETIME}). */
  long idleSeconds(long handle);

  /**
   * Sets the idle time or access frequency of an entry created by {@code RESTORE}, so that the
   * entry keeps the statistics that it had on the source server. A negative argument means that the
   * value is unknown.
   */
  default void restoreAccessStats(long handle, long idleSeconds, int frequency) {}

  /**
   * Returns the memory used by an entry in bytes ({@code MEMORY USAGE}). The total includes the
   * key, the value, the entry's metadata, and its share of the index.
   */
  long bytes(long handle);

  /** Removes all entries. */
  void clear();

  /** Receives the entries visited by {@link #scan}. */
  @FunctionalInterface
  interface Visitor {
    void visit(long handle);
  }
}
