package dev.trimaran.testcluster.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The time limit of one operation on a cluster, which all its waits share. */
final class Deadline {

  private static final long POLL_MS = 5;
  private static final int REPORTED_LINES = 5;

  private final Duration timeout;
  private final long endNanos;
  private final long logPosition = MemoryLog.position();

  Deadline(Duration timeout) {
    this.timeout = timeout;
    this.endNanos = System.nanoTime() + timeout.toNanos();
  }

  /** Returns the future's result. An unchecked failure is rethrown as it is. */
  <T extends @Nullable Object> T await(String goal, CompletableFuture<T> future) {
    try {
      return future.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("failed while waiting for " + goal + ": " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw timedOut(goal, e);
    } catch (InterruptedException e) {
      throw interrupted(goal, e);
    }
  }

  /** Repeats an attempt until it has a result. A checked exception counts as no result. */
  <T> T poll(String goal, Callable<Optional<T>> attempt) {
    Exception lastFailure = null;
    do {
      try {
        Optional<T> result = attempt.call();
        if (result.isPresent()) {
          return result.get();
        }
      } catch (RuntimeException e) {
        throw e;
      } catch (InterruptedException e) {
        throw interrupted(goal, e);
      } catch (Exception e) {
        lastFailure = e;
      }
      try {
        Thread.sleep(POLL_MS);
      } catch (InterruptedException e) {
        throw interrupted(goal, e);
      }
    } while (System.nanoTime() - endNanos < 0);
    throw timedOut(goal, lastFailure);
  }

  void until(String goal, Callable<Boolean> condition) {
    poll(goal, () -> condition.call() ? Optional.of(true) : Optional.empty());
  }

  private IllegalStateException timedOut(String goal, @Nullable Exception cause) {
    List<String> lines = MemoryLog.since(logPosition);
    String tail =
        lines.stream()
            .skip(Math.max(0, lines.size() - REPORTED_LINES))
            .map(line -> "\n  " + line)
            .collect(Collectors.joining());
    return new IllegalStateException(
        "waited %s ms for %s; see the cluster's logs(), or raise the builder's timeout%s"
            .formatted(timeout.toMillis(), goal, tail),
        cause);
  }

  private static IllegalStateException interrupted(String goal, InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted while waiting for " + goal, cause);
  }
}
