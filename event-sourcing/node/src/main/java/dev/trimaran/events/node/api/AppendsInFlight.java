package dev.trimaran.events.node.api;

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
 * The in-flight appends of one call. They share a single timer, because a timer per append would
 * wake a thread for every append. Guarded by the call's lock.
 */
final class AppendsInFlight {

  private final Clock clock;
  private final LongConsumer onDeadline;
  private final Set<OpenAppend> appends = new HashSet<>();
  private long bytes;
  private CompletableFuture<@Nullable Void> timer = CompletableFuture.completedFuture(null);
  private boolean watched;
  private long watchedNanos;

  /**
   * Creates an empty set.
   *
   * @param onDeadline called when the timer fires, with the timer's deadline as the argument. The
   *     call's lock is not held. The callback should take the lock and call {@link #late}
   */
  AppendsInFlight(Clock clock, LongConsumer onDeadline) {
    this.clock = clock;
    this.onDeadline = onDeadline;
  }

  void add(OpenAppend append) {
    appends.add(append);
    bytes += append.bytes();
    watch(append);
  }

  /** Removes an append, and returns whether it was still in flight. */
  boolean remove(OpenAppend append) {
    boolean was = appends.remove(append);
    if (was) {
      bytes -= append.bytes();
    }
    return was;
  }

  int count() {
    return appends.size();
  }

  long bytes() {
    return bytes;
  }

  private void watch(OpenAppend append) {
    long deadline = append.deadlineNanos();
    if (watched && deadline - watchedNanos >= 0) {
      return;
    }
    unwatch();
    watched = true;
    watchedNanos = deadline;
    timer =
        new CompletableFuture<@Nullable Void>()
            .completeOnTimeout(null, deadline - clock.nanoTime(), TimeUnit.NANOSECONDS);
    timer.thenRunAsync(() -> onDeadline.accept(deadline));
  }

  /** Cancels the timer. A pending timer would keep the call in memory until the deadline. */
  void unwatch() {
    watched = false;
    timer.cancel(false);
  }

  /**
   * Returns the appends whose deadline has passed, and sets the timer for the remaining appends.
   *
   * @param nanos the deadline of the timer that fired. If that timer has been replaced by a timer
   *     with an earlier deadline, the result is empty
   */
  List<OpenAppend> late(long nanos) {
    if (!watched || nanos != watchedNanos) {
      return List.of();
    }
    watched = false;
    List<OpenAppend> late = new ArrayList<>();
    for (OpenAppend append : appends) {
      if (append.millisLeft() == 0) {
        late.add(append);
      } else {
        watch(append);
      }
    }
    return late;
  }
}
