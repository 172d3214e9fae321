package dev.trimaran.cache.core.store.keyspace;

/**
 * Receives notifications from the store: before an expired or evicted key is removed, when an entry
 * is created or grows large, and when a read misses. The listener must not modify or query the
 * store, because the store is in the middle of a change.
 */
public interface StoreListener {

  /** Called for an expired key. {@code lateMs} is the time since it expired. */
  void expired(Keyspace keys, byte[] key, int offset, int length, long lateMs);

  /** Called for a key that is being evicted. */
  void evicted(Keyspace keys, byte[] key, int offset, int length);

  /** Called after a key has been created. */
  default void created(Keyspace keys, long handle) {}

  /**
   * Called when a new or growing entry reaches the size set by {@link
   * Databases#largeEntryThreshold}. Called again each time the entry has grown by another eighth of
   * its size.
   */
  default void grew(Keyspace keys, long handle) {}

  /** Called when a command tries to read a key that does not exist. */
  default void readMissed(Keyspace keys, byte[] key, int offset, int length) {}
}
