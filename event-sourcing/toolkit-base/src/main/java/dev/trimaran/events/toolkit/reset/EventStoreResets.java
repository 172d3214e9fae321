package dev.trimaran.events.toolkit.reset;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Notifies the toolkit's clients in this JVM when a test resets its event store.
 *
 * <p>Clients rely on a log that only grows, so a reset invalidates their positions and read models.
 * The notification is deliberately not part of the protocol: no server, and no restore of a backup,
 * can make an application accept older data or delete its tables.
 */
public final class EventStoreResets {

  /** Background work that must not run during a reset. */
  public interface Worker {

    /** Returns the addresses of the worker's event store. */
    List<String> endpoints();

    /** Stops the work, and returns when the worker sends no more requests. */
    void suspend();

    /** Deletes what the worker has derived from the old data. No worker has resumed yet. */
    default void discardData() {}

    /** Continues with the store's new data. A worker reports its own failures. */
    void resume();
  }

  /** One reset of one store. */
  public static final class Reset {

    private final long number;
    private final CompletableFuture<Long> events;

    private Reset(long number, CompletableFuture<Long> events) {
      this.number = number;
      this.events = events;
    }

    /** Returns the value of {@link EventStoreResets#count} when this reset began. */
    public long number() {
      return number;
    }

    /** Waits until the reset has ended, and returns the number of events that the store kept. */
    public long awaitEvents() {
      return events.join();
    }
  }

  private static final Reset NONE = new Reset(0, CompletableFuture.completedFuture(0L));
  private static final AtomicLong COUNT = new AtomicLong();
  private static final Map<String, Reset> LATEST = new ConcurrentHashMap<>();
  private static final Set<Worker> WORKERS = new CopyOnWriteArraySet<>();

  private EventStoreResets() {}

  /** Returns the number of resets of all stores that have begun. */
  public static long count() {
    return COUNT.get();
  }

  /** Returns a store's latest reset. If there was none, its number and its events are 0. */
  public static Reset latest(Supplier<List<String>> endpoints) {
    Reset latest = NONE;
    if (count() > 0) {
      for (String endpoint : endpoints.get()) {
        Reset reset = LATEST.getOrDefault(endpoint, NONE);
        latest = reset.number > latest.number ? reset : latest;
      }
    }
    return latest;
  }

  /**
   * Records that a store was deleted, so that closing a worker does not wait to release its lease.
   */
  public static void markDeleted(List<String> endpoints) {
    publish(endpoints, NONE.events);
  }

  private static void publish(List<String> endpoints, CompletableFuture<Long> events) {
    var reset = new Reset(COUNT.incrementAndGet(), events);
    endpoints.forEach(endpoint -> LATEST.put(endpoint, reset));
  }

  public static void register(Worker worker) {
    WORKERS.add(worker);
  }

  public static void unregister(Worker worker) {
    WORKERS.remove(worker);
  }

  /**
   * Resets a store while its workers are suspended.
   *
   * @param replaceData replaces the store's data, and returns the new number of events
   */
  public static void run(List<String> endpoints, LongSupplier replaceData) {
    run(endpoints, replaceData, _ -> {});
  }

  /**
   * Resets a store. The workers that have all of the endpoints resume first, and so get the leases.
   *
   * @param onFailure receives each failure to discard a worker's data, which the worker will retry
   */
  public static void run(
      List<String> endpoints, LongSupplier replaceData, Consumer<RuntimeException> onFailure) {
    List<Worker> suspended = new ArrayList<>();
    var events = new CompletableFuture<Long>();
    try {
      for (Worker worker : WORKERS) {
        if (!Collections.disjoint(worker.endpoints(), endpoints)) {
          worker.suspend();
          suspended.add(worker);
        }
      }
      publish(endpoints, events);
      events.complete(replaceData.getAsLong());
    } finally {
      events.complete(0L); // Releases the waiting clients after a failure.
      for (Worker worker : suspended) {
        try {
          worker.discardData();
        } catch (RuntimeException e) {
          onFailure.accept(e);
        }
      }
      suspended.sort(Comparator.comparing(worker -> !worker.endpoints().containsAll(endpoints)));
      suspended.forEach(Worker::resume);
    }
  }
}
