package dev.trimaran.events.node.api.append;

import dev.trimaran.base.port.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The appends of one gRPC call that have been submitted but have not completed. They share a single
 * timeout timer, because a timer per append would wake a thread for every append. Callers must hold
 * the lock of the gRPC call.
 */
final class AppendsInFlight {

  private final Clock clock;
  private final LongConsumer onDeadline;
  private final Set<OpenAppend> appends = new HashSet<>();
  private long bytes;
  private CompletableFuture<@Nullable Void> timer = CompletableFuture.completedFuture(null);
  private boolean timerSet;
  private long timerDeadlineNanos;

  /**
   * Creates an empty set.
   *
   * @param onDeadline the callback to run when the timer fires. It receives the timer's deadline
   *     and runs without the call's lock. It should take the lock and call {@link #expired}
   */
  AppendsInFlight(Clock clock, LongConsumer onDeadline) {
    this.clock = clock;
    this.onDeadline = onDeadline;
  }

  void add(OpenAppend append) {
    appends.add(append);
    bytes += append.bytes();
    scheduleTimer(append);
  }

  /** Removes an append, and returns whether it was still in flight. */
  boolean remove(OpenAppend append) {
    boolean removed = appends.remove(append);
    if (removed) {
      bytes -= append.bytes();
    }
    return removed;
  }

  int count() {
    return appends.size();
  }

  long bytes() {
    return bytes;
  }

  private void scheduleTimer(OpenAppend append) {
    long deadline = append.deadlineNanos();
    if (timerSet && deadline - timerDeadlineNanos >= 0) {
      return;
    }
    cancelTimer();
    timerSet = true;
    timerDeadlineNanos = deadline;
    timer =
        new CompletableFuture<@Nullable Void>()
            .completeOnTimeout(null, deadline - clock.nanoTime(), TimeUnit.NANOSECONDS);
    timer.thenRunAsync(() -> onDeadline.accept(deadline));
  }

  /** Cancels the timer. A pending timer would keep the call in memory until the deadline. */
  void cancelTimer() {
    timerSet = false;
    timer.cancel(false);
  }

  /**
   * Returns the appends whose deadline has passed, and sets the timer for the remaining appends.
   *
   * @param nanos the deadline of the timer that fired. If that timer has been replaced by a timer
   *     with an earlier deadline, the result is empty
   */
  List<OpenAppend> expired(long nanos) {
    if (!timerSet || nanos != timerDeadlineNanos) {
      return List.of();
    }
    timerSet = false;
    List<OpenAppend> expired = new ArrayList<>();
    for (OpenAppend append : appends) {
      if (append.remainingMillis() == 0) {
        expired.add(append);
      } else {
        scheduleTimer(append);
      }
    }
    return expired;
  }
}
