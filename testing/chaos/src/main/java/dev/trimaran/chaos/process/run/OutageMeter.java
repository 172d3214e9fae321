package dev.trimaran.chaos.process.run;

import dev.trimaran.base.Checks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Measures outages. An outage starts when the test sends a signal, such as SIGKILL, to a server. It
 * ends when any server acknowledges a write that started after the signal took effect. Writes that
 * were already in progress do not end an outage, because they may have been committed before the
 * fault. All times are {@link System#nanoTime} values.
 */
public final class OutageMeter {

  private final List<Duration> outages = new ArrayList<>();
  private boolean isOutageInProgress;
  private long signalTimeNanos;
  private long faultInjected;

  private boolean hasAcknowledgment;
  private long lastInvokedNanos;
  private long lastEndedNanos;
  private long longestPauseNanos;

  /**
   * Starts measuring an outage. If the previous outage has not ended, its measurement is discarded.
   *
   * @param signalledNanos the time just before the signal was sent
   * @param effectiveNanos a time by which the signal is known to have taken effect
   */
  public synchronized void faultInjected(long signalledNanos, long effectiveNanos) {
    Checks.argument(
        effectiveNanos - signalledNanos >= 0, "a signal must not arrive before it was sent");
    isOutageInProgress = true;
    signalTimeNanos = signalledNanos;
    faultInjected = effectiveNanos;
  }

  /** Records an acknowledged write, which may end the current outage. */
  public synchronized void recordAcknowledgment(long invokedNanos, long endedNanos) {
    if (isOutageInProgress && invokedNanos - faultInjected >= 0) {
      isOutageInProgress = false;
      outages.add(Duration.ofNanos(endedNanos - signalTimeNanos));
    }
    if (!hasAcknowledgment) {
      hasAcknowledgment = true;
      lastInvokedNanos = invokedNanos;
      lastEndedNanos = endedNanos;
    }
    longestPauseNanos = Math.max(longestPauseNanos, endedNanos - lastEndedNanos);
    // Threads may report their acknowledgments out of order.
    lastInvokedNanos += Math.max(0, invokedNanos - lastInvokedNanos);
    lastEndedNanos += Math.max(0, endedNanos - lastEndedNanos);
    notifyAll();
  }

  /**
   * Returns the longest gap between two consecutive acknowledgments, whether or not a fault caused
   * it. Each call restarts the measurement.
   */
  public synchronized Duration getAndResetLongestPause() {
    Duration pause = Duration.ofNanos(longestPauseNanos);
    longestPauseNanos = 0;
    return pause;
  }

  /**
   * Waits for the acknowledgment of a write that started at {@code nanos} or later.
   *
   * @return whether such a write was acknowledged within {@code limit}
   */
  public synchronized boolean awaitWriteAfter(long nanos, Duration limit)
      throws InterruptedException {
    return await(() -> hasAcknowledgment && lastInvokedNanos - nanos >= 0, limit);
  }

  /**
   * Waits until the current outage has ended.
   *
   * @return whether it ended within {@code limit}
   */
  public synchronized boolean awaitService(Duration limit) throws InterruptedException {
    return await(() -> !isOutageInProgress, limit);
  }

  private synchronized boolean await(BooleanSupplier condition, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      long remaining = (deadline - System.nanoTime()) / 1_000_000;
      if (remaining <= 0) {
        return false;
      }
      wait(remaining);
    }
    return true;
  }

  /** Returns the durations of all outages so far, in order. */
  public synchronized List<Duration> outages() {
    return List.copyOf(outages);
  }
}
