package dev.trimaran.client.cache;

import dev.trimaran.client.api.CacheOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Lets one thread of a client fetch or load a key while the others wait.
 *
 * <p>A caller does not accept the value of the first flight that it joins, because that flight may
 * be older than a removal that the caller has seen. Any later flight started during the call, and
 * normally just reads the value that the first has stored.
 */
final class Flights {

  /**
   * The result is empty if the owner was interrupted, which is no reason for the others to fail.
   */
  private record Flight(Thread owner, CompletableFuture<Optional<Supplier<byte[]>>> result) {}

  private record Id(Key name, CacheOptions.Reads reads) {}

  private final Map<Id, Flight> running = new ConcurrentHashMap<>();
  private final Map<Thread, Flight> waiting = new HashMap<>();

  /** Returns a private copy of the result of {@code work}, which this or another thread runs. */
  byte[] share(byte[] name, CacheOptions options, Supplier<byte[]> work) {
    var id = new Id(new Key(name), options.reads());
    var own = new Flight(Thread.currentThread(), new CompletableFuture<>());
    // If every load outlasts its lease, only a late result ends the wait.
    Flight overdue = null;
    for (boolean isFirst = true; ; isFirst = false) {
      Flight other = running.putIfAbsent(id, own);
      if (other == null) {
        return run(id, own, work);
      }
      Optional<byte[]> value = await(other, options.loadLease());
      running.remove(id, other);
      if (value.isPresent() && !isFirst) {
        return value.get();
      }
      if (overdue != null && overdue.result().isDone()) {
        Optional<Supplier<byte[]>> late = overdue.result().join();
        if (late.isPresent()) {
          return late.get().get();
        }
        overdue = null;
      }
      if (overdue == null && !isFirst) {
        overdue = other;
      }
    }
  }

  private byte[] run(Id id, Flight own, Supplier<byte[]> work) {
    Supplier<byte[]> result = null;
    try {
      byte[] value = work.get();
      result = value::clone;
      return value.clone();
    } catch (RuntimeException e) {
      if (!Thread.currentThread().isInterrupted()) {
        result =
            () -> {
              throw e;
            };
      }
      throw e;
    } finally {
      running.remove(id, own);
      own.result().complete(Optional.ofNullable(result));
    }
  }

  private Optional<byte[]> await(Flight flight, Duration lease) {
    startWaiting(flight);
    try {
      return flight.result().get(lease.toNanos(), TimeUnit.NANOSECONDS).map(Supplier::get);
    } catch (TimeoutException | ExecutionException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CacheFailures.interrupted();
    } finally {
      stopWaiting();
    }
  }

  private synchronized void startWaiting(Flight flight) {
    for (Flight next = flight;
        next != null && !next.result().isDone();
        next = waiting.get(next.owner())) {
      if (next.owner().equals(Thread.currentThread())) {
        throw new IllegalStateException(
            "deadlock while loading a key: its loader requests the same key from the cache,"
                + " directly or through another loader; load that value without the cache");
      }
    }
    waiting.put(Thread.currentThread(), flight);
  }

  private synchronized void stopWaiting() {
    waiting.remove(Thread.currentThread());
  }

  /** Wakes the waiting threads, which then find the client closed. */
  void close() {
    running.values().forEach(flight -> flight.result().complete(Optional.empty()));
  }
}
