package dev.trimaran.client.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * All entries of a {@link DistributedMap} in this process, kept current by a watch. It is
 * thread-safe, and each read returns its own copy of a value.
 *
 * <p>Reads send no request, so they can lag behind writes, including this client's. During an
 * outage they return the last known entries. They fail with the code {@code NOT_READY} until the
 * copy is ready, and with {@code CLOSED} once the copy or the client is closed.
 */
public interface LocalCopy<K, V> extends AutoCloseable {
  /** Returns whether the copy has received all entries that existed at its start, and is open. */
  boolean isReady();

  /** Waits until the copy is ready, and returns false if the timeout expires first. */
  boolean awaitReady(Duration timeout) throws InterruptedException;

  /** Returns the value of a key. */
  Optional<V> get(K key);

  /** Returns a read-only view. An iteration may or may not see concurrent changes. */
  Map<K, V> asMap();

  /** Stops the watch. */
  @Override
  void close();
}
