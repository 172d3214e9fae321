package dev.trimaran.spring.events;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The health details of each worker that must be read from the log. Measurements run in the
 * background, so that an unavailable log cannot make a liveness probe time out.
 */
final class BackgroundDetails {
  static final String UNKNOWN = "unknown";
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

  Map<String, Object> of(Map<String, Supplier<Object>> workers) {
    Map<String, CompletableFuture<Measured>> pending = new LinkedHashMap<>();
    workers.forEach((name, read) ->
        pending.put(name, latest.compute(name, (_, last) -> refresh(name, last, read))));
    long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
    Map<String, Object> details = new LinkedHashMap<>();
    pending.forEach((name, result) -> details.put(name, await(name, result, deadlineNanos)));
    return details;
  }

  private CompletableFuture<Measured> refresh(
      String name, @Nullable CompletableFuture<Measured> last, Supplier<Object> read) {
    if (last != null && !hasExpired(last)) {
      return last;
    }
    return CompletableFuture.supplyAsync(() -> measure(read), Thread::startVirtualThread)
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

  private static Measured measure(Supplier<Object> read) {
    long startNanos = System.nanoTime();
    Object details = read.get();
    long endNanos = System.nanoTime();
    return new Measured(
        details, endNanos + Math.min(MAX_REUSE_NANOS, REUSE_FACTOR * (endNanos - startNanos)));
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
