package dev.trimaran.cli.migration.job;

import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats idempotent work after a transient failure, such as a failover or a restart. The first
 * request to each side should not be retried, so that a wrong address is reported at once.
 */
public final class Retry {

  /** How long consecutive failures are retried. */
  static final Duration MAX_OUTAGE = Duration.ofMinutes(1);

  private static final Duration NOTE_INTERVAL = Duration.ofSeconds(5);
  private static final long MIN_BACKOFF_MS = 50;
  private static final long MAX_BACKOFF_MS = 1000;

  /** Work that reports a failed request as a {@link TrimaranException}. */
  @FunctionalInterface
  public interface Work<T extends @Nullable Object> {
    T run() throws IOException, InterruptedException;
  }

  private final Duration maxOutage;
  private final Consumer<String> notes;
  private long notedNanos = System.nanoTime() - NOTE_INTERVAL.toNanos();

  Retry(Duration maxOutage, Consumer<String> notes) {
    this.maxOutage = maxOutage;
    this.notes = notes;
  }

  /**
   * Runs the work until it succeeds, fails with an error that is not {@linkplain #isTransient
   * transient}, or has failed for {@link #MAX_OUTAGE}. The outage is measured from the first
   * failure of this call, so the work should be one request or batch.
   */
  public <T extends @Nullable Object> T call(Work<T> work)
      throws IOException, InterruptedException {
    long deadlineNanos = 0;
    for (long backoffMs = 0;
        ;
        backoffMs = Math.clamp(2 * backoffMs, MIN_BACKOFF_MS, MAX_BACKOFF_MS)) {
      try {
        return work.run();
      } catch (TrimaranException e) {
        if (!isTransient(e)) {
          throw e;
        }
        if (backoffMs == 0) {
          deadlineNanos = System.nanoTime() + maxOutage.toNanos();
          note(e);
        } else if (System.nanoTime() - deadlineNanos >= 0) {
          throw e.reword(
              "the import stopped after retrying for "
                  + maxOutage.toSeconds()
                  + " s: "
                  + e.message(),
              "when both sides are available, run the same command again to resume the import");
        }
        Thread.sleep(backoffMs);
      }
    }
  }

  /** Reports a failure, unless a concurrent request has just reported the same outage. */
  private synchronized void note(TrimaranException error) {
    if (System.nanoTime() - notedNanos >= NOTE_INTERVAL.toNanos()) {
      notedNanos = System.nanoTime();
      notes.accept("retrying: " + error.message());
    }
  }

  /**
   * Returns whether the error is a failed connection, a missing response, or has the code {@code
   * UNAVAILABLE}.
   */
  public static boolean isTransient(TrimaranException error) {
    return error.isTransient();
  }
}
