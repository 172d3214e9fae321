package dev.trimaran.cache.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.cache.core.notification.KeyChange;
import dev.trimaran.cache.core.notification.KeyListener;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers cache changes to listeners, in order, on a dedicated thread. Commands pass the changes
 * to that thread through a bounded queue, so a command never waits for a listener. While the queue
 * is full, changes are dropped and counted. Once there is room again, the listeners receive the
 * count as a {@link CacheEvent.Lost} event.
 */
final class EventDelivery<K, V> implements KeyListener {

  private static final Logger LOG = LoggerFactory.getLogger(EventDelivery.class);

  /** The size at which one queue is full, regardless of its length: an eighth of the heap. */
  private static final long MAX_QUEUED_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /** The listeners are behind when this fraction of the queue is in use. */
  private static final int BEHIND_DIVISOR = 16;

  /** The memory of the objects of a queued change. */
  private static final long ENTRY_BYTES = 100;

  /** An undecoded change, as reported by a command. */
  private record RawChange(KeyChange change, byte[] key, byte @Nullable [] value) {
    long bytes() {
      return ENTRY_BYTES
          + ClientBudget.arrayBytes(key.length)
          + (value == null ? 0 : ClientBudget.arrayBytes(value.length));
    }
  }

  /**
   * A queued change or, if {@code raw} is null, a count of dropped changes.
   *
   * @param subscriptions the number of subscriptions created before this entry was queued; later
   *     subscribers do not receive it
   */
  private record QueueEntry(long subscriptions, @Nullable RawChange raw, long lost) {}

  /** A listener and the sequence number of its subscription. */
  private record Subscriber<K, V>(long number, Consumer<CacheEvent<K, V>> listener) {}

  private final Codec<K> keys;
  private final Codec<V> values;
  private final int capacity;
  private final int database;
  private final MemoryPool pool;
  private final List<Subscriber<K, V>> listeners = new CopyOnWriteArrayList<>();
  private final ArrayDeque<QueueEntry> queue = new ArrayDeque<>();
  private final Object lock = new Object();
  private long subscriptions;
  private long queuedBytes;

  /** The number of changes dropped since the last queued entry. */
  private long lost;

  private volatile boolean behind;
  private boolean closed;
  private @Nullable Thread thread;

  EventDelivery(Codec<K> keys, Codec<V> values, int capacity, int database, MemoryPool pool) {
    this.pool = pool;
    Checks.argument(capacity > 0, "the event queue size must be at least 1, not " + capacity);
    this.keys = keys;
    this.values = values;
    this.capacity = capacity;
    this.database = database;
  }

  /** Adds a listener for all subsequent changes. */
  Cache.Subscription add(Consumer<CacheEvent<K, V>> listener) {
    Objects.requireNonNull(listener, "listener");
    synchronized (lock) {
      if (closed) {
        throw new IllegalStateException("the cache is closed");
      }
      enqueueLostCount(); // Changes dropped so far affect only the existing listeners.
      Subscriber<K, V> subscriber = new Subscriber<>(subscriptions++, listener);
      listeners.add(subscriber);
      if (thread == null) {
        thread = Thread.ofPlatform().name("cache-events").daemon().start(this::run);
      }
      return () -> listeners.removeIf(each -> each.number() == subscriber.number());
    }
  }

  @Override
  public void changed(int changedDatabase, KeyChange change, byte[] key, byte @Nullable [] value) {
    if (changedDatabase != database || listeners.isEmpty()) {
      return;
    }
    synchronized (lock) {
      RawChange raw = new RawChange(change, key, value);
      // The queues of all databases share the memory of clients, and must leave room for requests.
      long bytes = raw.bytes();
      boolean isTooLarge =
          !queue.isEmpty()
              && (queuedBytes >= MAX_QUEUED_BYTES || pool.usedBytes() > pool.availableBytes());
      if (closed || queue.size() >= capacity || isTooLarge || !pool.tryReserve(bytes)) {
        lost++;
        return;
      }
      enqueueLostCount();
      queue.add(new QueueEntry(subscriptions, raw, 0));
      queuedBytes += bytes;
      updateBehind();
      lock.notify();
    }
  }

  /** Returns whether writers must slow down, because they could fill the queue in milliseconds. */
  boolean isBehind() {
    return behind;
  }

  private void updateBehind() {
    boolean isLong =
        queue.size() > capacity / BEHIND_DIVISOR || queuedBytes > MAX_QUEUED_BYTES / BEHIND_DIVISOR;
    if (behind != isLong) {
      behind = isLong;
    }
  }

  private void enqueueLostCount() {
    if (lost > 0) {
      queue.add(new QueueEntry(subscriptions, null, lost));
      lost = 0;
    }
  }

  private void run() {
    for (QueueEntry next = take(); next != null; next = take()) {
      RawChange raw = next.raw();
      CacheEvent<K, V> event;
      try {
        event = raw == null ? new CacheEvent.Lost<>(next.lost()) : event(raw);
      } catch (RuntimeException | Error e) {
        LOG.warn("cannot decode a changed key, so listeners receive no event for it", e);
        continue;
      }
      deliver(event, next.subscriptions());
    }
  }

  /** Waits for the next entry. Returns null once the delivery is closed and the queue is empty. */
  private @Nullable QueueEntry take() {
    synchronized (lock) {
      if (queue.isEmpty()) {
        enqueueLostCount(); // Report losses now, because no further change may arrive.
      }
      while (queue.isEmpty() && !closed) {
        try {
          lock.wait();
        } catch (InterruptedException e) {
          // A listener interrupted this thread. Only close() stops the delivery.
        }
      }
      QueueEntry next = queue.poll();
      if (next != null && next.raw() instanceof RawChange raw) {
        queuedBytes -= raw.bytes();
        pool.release(raw.bytes());
      }
      updateBehind();
      return next;
    }
  }

  private void deliver(CacheEvent<K, V> event, long subscribed) {
    for (Subscriber<K, V> each : listeners) {
      try {
        if (each.number() < subscribed) {
          each.listener().accept(event);
        }
      } catch (RuntimeException | Error e) {
        LOG.error("a listener threw an exception; it will still receive later events", e);
      }
    }
  }

  private CacheEvent<K, V> event(RawChange raw) {
    if (raw.change() == KeyChange.CLEARED) {
      return new CacheEvent.Cleared<>();
    }
    K key = keys.decode(raw.key());
    return switch (raw.change()) {
      case CREATED -> new CacheEvent.Created<>(key, value(raw));
      case UPDATED -> new CacheEvent.Updated<>(key, value(raw));
      case REMOVED -> new CacheEvent.Removed<>(key);
      case EXPIRED -> new CacheEvent.Expired<>(key);
      case EVICTED -> new CacheEvent.Evicted<>(key);
      case CLEARED -> new CacheEvent.Cleared<>();
    };
  }

  private Optional<V> value(RawChange raw) {
    byte[] bytes = raw.value();
    if (bytes == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(values.decode(bytes));
    } catch (RuntimeException e) {
      LOG.debug("cannot decode a changed value", e);
      return Optional.empty();
    }
  }

  /** Stops the delivery, waiting up to the given time for queued events to be delivered. */
  void close(Duration timeout) {
    Thread running;
    synchronized (lock) {
      closed = true;
      running = thread;
      lock.notify();
    }
    if (running == null || running == Thread.currentThread()) {
      return;
    }
    try {
      if (!running.join(timeout)) {
        LOG.warn("a listener is still busy with an event after {} s", timeout.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
