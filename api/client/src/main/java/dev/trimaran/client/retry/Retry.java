package dev.trimaran.client.retry;

import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How long to pause between attempts, and when to stop. There is always at least one attempt.
 * Instances are immutable.
 */
public final class Retry {

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** Pauses that double from 50 ms to one second, without a timeout. */
  public static final Retry BACKOFF =
      new Retry(new ExponentialBackoff(Duration.ofMillis(50), Duration.ofSeconds(1)), FOREVER);

  /** One attempt. */
  @FunctionalInterface
  public interface Work<T extends @Nullable Object, E extends Exception> {
    T run() throws E, InterruptedException;
  }

  private final ExponentialBackoff backoff;
  private final Duration timeout;

  private Retry(ExponentialBackoff backoff, Duration timeout) {
    this.backoff = backoff;
    this.timeout = timeout;
  }

  /** Returns a policy with a fixed pause and without a timeout. */
  public static Retry every(Duration interval) {
    return new Retry(new ExponentialBackoff(interval, interval), FOREVER);
  }

  /** Returns a copy that stops after the first unsuccessful attempt that ends after the timeout. */
  public Retry within(Duration newTimeout) {
    return new Retry(backoff, newTimeout);
  }

  /** Waits until a condition holds. Returns false after the timeout. */
  public <E extends Exception> boolean until(Work<Boolean, E> condition)
      throws E, InterruptedException {
    Attempts attempts = start();
    while (!condition.run()) {
      if (!attempts.pause()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Repeats idempotent work while its failures are {@linkplain TrimaranException#isTransient
   * transient}, and throws the last failure after the timeout. The first retry is immediate, and
   * the timeout starts with it.
   *
   * @param onOutage receives the first transient failure
   */
  public <T extends @Nullable Object, E extends Exception> T call(
      Work<T, E> work, Consumer<TrimaranException> onOutage) throws E, InterruptedException {
    Attempts attempts = null;
    while (true) {
      try {
        return work.run();
      } catch (TrimaranException e) {
        if (!e.isTransient() || attempts != null && !attempts.pause()) {
          throw e;
        }
        if (attempts == null) {
          attempts = start();
          onOutage.accept(e);
        }
      }
    }
  }

  /**
   * Starts the timeout, for a loop that the caller writes, or for several waits with one deadline.
   */
  public Attempts start() {
    return new Attempts();
  }

  /** The progress of one series of attempts. This class is not thread-safe. */
  public final class Attempts {
    private final long startNanos = System.nanoTime();
    private long pauses;

    private Attempts() {}

    /** Sleeps until the next attempt is due. After the timeout, returns false without sleeping. */
    public boolean pause() throws InterruptedException {
      Duration remaining = timeout.minusNanos(System.nanoTime() - startNanos);
      if (!remaining.isPositive()) {
        return false;
      }
      Duration pause = backoff.pause(++pauses);
      Thread.sleep(pause.compareTo(remaining) < 0 ? pause : remaining);
      return true;
    }
  }
}
