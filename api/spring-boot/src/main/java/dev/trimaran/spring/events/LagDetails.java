package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.status.Lag;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lag of each worker, for the health details. Measurements run in the background, so that an
 * unavailable log cannot make a liveness probe time out.
 */
final class LagDetails {
  private static final String UNKNOWN = "unknown";
  private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * A result is reused for this many times its duration, which limits the load of frequent probes.
   */
  private static final int REUSE_FACTOR = 20;

  private static final long MAX_REUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private record Measured(Object details, long expiresNanos) {}

  private final Map<String, CompletableFuture<Measured>> latest = new ConcurrentHashMap<>();

  /** The last completed measurements, which stand in for a slow measurement. */
  private final Map<String, Object> completed = new ConcurrentHashMap<>();

  Map<String, Object> of(Map<String, Supplier<Optional<Lag>>> workers) {
    Map<String, CompletableFuture<Measured>> pending = new LinkedHashMap<>();
    workers.forEach((name, lag) ->
        pending.put(name, latest.compute(name, (_, last) -> refresh(name, last, lag))));
    long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
    Map<String, Object> details = new LinkedHashMap<>();
    pending.forEach((name, result) -> details.put(name, await(name, result, deadlineNanos)));
    return details;
  }

  private CompletableFuture<Measured> refresh(
      String name, @Nullable CompletableFuture<Measured> last, Supplier<Optional<Lag>> lag) {
    if (last != null && !hasExpired(last)) {
      return last;
    }
    return CompletableFuture.supplyAsync(() -> measure(lag), Thread::startVirtualThread)
        .whenComplete(
            (result, failure) -> completed.put(name, result == null ? UNKNOWN : result.details()));
  }

  private static boolean hasExpired(CompletableFuture<Measured> result) {
    return switch (result.state()) {
      case RUNNING -> false;
      case SUCCESS -> System.nanoTime() - result.resultNow().expiresNanos() >= 0;
      case FAILED, CANCELLED -> true;
    };
  }

  private static Measured measure(Supplier<Optional<Lag>> lag) {
    long startNanos = System.nanoTime();
    Object details = lag.get().map(LagDetails::describe).orElse(UNKNOWN);
    long endNanos = System.nanoTime();
    return new Measured(
        details, endNanos + Math.min(MAX_REUSE_NANOS, REUSE_FACTOR * (endNanos - startNanos)));
  }

  private static Object describe(Lag lag) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("events", lag.events());
    details.put("overdueDeadlines", lag.overdueDeadlines());
    details.put("seconds", lag.age().toSeconds());
    details.put("estimated", lag.estimated());
    details.put("measured", Instant.now().toString());
    return details;
  }

  private Object await(String name, CompletableFuture<Measured> result, long deadlineNanos) {
    try {
      return result.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS).details();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return UNKNOWN;
    } catch (TimeoutException e) {
      return completed.getOrDefault(name, UNKNOWN);
    } catch (ExecutionException e) {
      return UNKNOWN; // The worker's own entry reports an outage.
    }
  }
}
