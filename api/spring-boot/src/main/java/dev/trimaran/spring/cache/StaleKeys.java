package dev.trimaran.spring.cache;

import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys whose put or eviction has failed. Spring's error handler swallows such a failure, so the
 * old value would return with the cache. These keys are misses until a background thread has
 * removed them. Each failure leaves a new mark, and only a write that began after it erases that
 * mark.
 */
final class StaleKeys {
  /** Beyond this number of keys, the whole cache is cleared. */
  static final int MAX_KEYS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(StaleKeys.class);
  private static final int REMOVING_THREADS = 16;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final String name;
  private final KeyValueCache<String, ?> cache;
  private final Map<String, Object> marks = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Object> markOfAll = new AtomicReference<>();
  private boolean isRemoving;
  private volatile boolean isClosed;

  StaleKeys(String name, KeyValueCache<String, ?> cache) {
    this.name = name;
    this.cache = cache;
  }

  /**
   * Reads in this order, because the mark of all keys is set before the single marks are dropped.
   */
  private boolean isEmpty() {
    return marks.isEmpty() && markOfAll.get() == null;
  }

  boolean contains(String key) {
    return !isEmpty() && (marks.containsKey(key) || markOfAll.get() != null);
  }

  /** Runs a write that replaces or removes the value of a key. */
  boolean overwrite(String key, BooleanSupplier write) {
    Object mark = marks.get(key);
    try {
      boolean result = write.getAsBoolean();
      if (mark != null) {
        marks.remove(key, mark);
      }
      return result;
    } catch (TrimaranException e) {
      mark(key);
      throw e;
    }
  }

  void clear() {
    try {
      removeAll();
    } catch (TrimaranException e) {
      mark(null);
      throw e;
    }
  }

  private void removeAll() {
    Object mark = markOfAll.get();
    cache.clear();
    markOfAll.compareAndSet(mark, null);
  }

  /** Marks one key, or all keys. */
  private synchronized void mark(@Nullable String key) {
    if (key != null) {
      marks.put(key, new Object());
    }
    if (key == null || marks.size() > MAX_KEYS) {
      markOfAll.set(new Object());
      marks.clear();
    }
    if (!isRemoving) {
      isRemoving = true;
      Thread.ofVirtual().name("trimaran-cache-stale-keys").start(this::removeInBackground);
    }
  }

  private synchronized boolean hasWork() {
    isRemoving = !isEmpty() && !isClosed;
    return isRemoving;
  }

  private void removeInBackground() {
    while (hasWork()) {
      remove();
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    }
  }

  private void remove() {
    if (markOfAll.get() != null && !succeeds(this::removeAll)) {
      return;
    }
    // In random order, so that keys which are still unavailable do not hold back the others.
    List<Map.Entry<String, Object>> keys = new ArrayList<>(Map.copyOf(marks).entrySet());
    Collections.shuffle(keys);
    Queue<Map.Entry<String, Object>> remaining = new ConcurrentLinkedQueue<>(keys);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < Math.min(REMOVING_THREADS, keys.size()); i++) {
        threads.execute(() ->
            succeeds(() -> {
              for (var next = remaining.poll(); next != null; next = remaining.poll()) {
                cache.remove(next.getKey());
                marks.remove(next.getKey(), next.getValue());
              }
            }));
      }
    }
  }

  private boolean succeeds(Runnable removal) {
    try {
      removal.run();
      return true;
    } catch (TrimaranException e) {
      LOG.trace("Cannot remove the outdated values of the cache '{}' yet", name, e);
      return false;
    }
  }

  /**
   * Stops the background thread and makes a last attempt, because the marks exist only in this
   * process.
   */
  void close() {
    isClosed = true;
    remove();
    if (!isEmpty()) {
      LOG.warn(
          "The cache '{}' may keep values whose eviction has failed; clear it when it is available",
          name);
    }
  }
}
