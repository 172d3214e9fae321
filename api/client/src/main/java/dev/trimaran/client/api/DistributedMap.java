package dev.trimaran.client.api;

import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A durable, linearizable map for configuration and metadata. It is thread-safe. Keys and values
 * must not be null.
 *
 * <p>Methods fail with {@link dev.trimaran.client.failure.TrimaranException}. A write is never
 * applied twice. After {@code OutcomeUnknown} it may or may not take effect, and after any other
 * failure it has no effect.
 *
 * <p>If a client's threads change the same key, they take turns, and wait as long as their queue
 * advances. If other writers are faster for the whole timeout, a call fails with the code {@code
 * CONTENTION} and has no effect.
 */
public interface DistributedMap<K, V> extends Iterable<Map.Entry<K, V>> {
  /** Returns the value of a key. */
  Optional<V> get(K key);

  /** Sets the value of a key. */
  void put(K key, V value);

  /** Sets the value if the key is absent, and returns whether it was. */
  boolean putIfAbsent(K key, V value);

  /** Sets the value if the current value equals {@code expected}, and returns whether it did. */
  boolean replace(K key, V expected, V value);

  /** Removes a key, and returns whether it was present. */
  boolean remove(K key);

  /** Removes a key if its value equals {@code expected}, and returns whether it did. */
  boolean remove(K key, V expected);

  /**
   * Atomically replaces a value with the result of a function, and returns the result. As in {@link
   * Map#compute}, null stands for an absent entry. The function runs again if another writer was
   * faster, so it must have no side effects.
   *
   * <p>This method and {@link #replace} keep the stored JSON properties that the value's class does
   * not have, except inside a list or set that has changed. {@link #put} replaces the whole value.
   */
  Optional<V> compute(K key, BiFunction<? super K, @Nullable V, @Nullable V> function);

  /** Returns the number of entries. */
  long size();

  /** Atomically removes all entries. */
  void clear();

  /**
   * Returns the entries at the time of this call, in the byte order of their encoded keys. They are
   * read in pages. The iterator fails with the code {@code COMPACTED} if the store discards that
   * revision before the last page is read.
   */
  @Override
  Iterator<Map.Entry<K, V>> iterator();

  /**
   * Returns a view whose writes succeed only while a lock is held. The cluster checks the lock
   * atomically with each write, and otherwise rejects it with the reason {@code LOCK_LOST}. Reads
   * are not fenced. Fencing a fenced view requires both locks.
   */
  DistributedMap<K, V> fencedBy(LockHandle lock);

  /**
   * Sets an entry that disappears when the registration or the client is closed, or the session is
   * lost. After each loss, the client creates the entry again until the registration is closed,
   * unless another writer has taken the key. Registering the key again replaces the value and
   * closes the earlier registration.
   *
   * <p>An update, such as {@link #compute} or {@link #replace}, keeps the entry registered. After a
   * loss, the entry has the last value that this client wrote. {@link #put} replaces the registered
   * entry with an ordinary one.
   */
  Registration register(K key, V value);

  /**
   * Passes the current entries and then every change to a listener, in order, on the watch's own
   * thread. If changes were compacted before they could be delivered, the listener receives the
   * difference to the current entries instead. If the listener throws an exception, or an entry
   * cannot be decoded, the failure is logged and the watch continues with the next change.
   *
   * <p>If the cluster is unavailable, this returns after a quarter of the timeout, and the watch
   * starts in the background.
   *
   * <p>A watch keeps the map's keys in memory, and about 4 MiB of undelivered changes. It reads
   * further changes from the store's history when the listener has caught up.
   *
   * <p>After a reconnection, a watch reads the whole map once more.
   */
  MapWatch watch(Consumer<MapChange<K, V>> listener);

  /**
   * Returns a view with the JDK's interface. Each call sends requests, and returns copies of the
   * values. Operations on one key and {@code clear} are atomic, and functions may be called more
   * than once. Iterators behave like {@link #iterator}, and also support removal.
   */
  ConcurrentMap<K, V> asMap();

  /**
   * Starts to keep all entries in this process. This method returns at once, even if the cluster is
   * unavailable. Each copy has its own watch and thread, so create one and share it.
   */
  LocalCopy<K, V> localCopy();
}
