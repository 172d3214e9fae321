package dev.trimaran.raft.node.trace;

import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.TimerView;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@code timer} lines of a trace. A line announces when the election timer will expire,
 * and the next line is written when that announcement has become wrong.
 *
 * <p>Every message from the leader restarts the timer, so a busy follower cannot record each
 * restart. The restart that matters is the last one before a silence, and a timer that has run for
 * {@link #QUIET_TICKS} is therefore always recorded.
 */
final class TimerRecorder {

  private static final int QUIET_TICKS = 2;

  /** The interval, in ticks, at which a timer that is restarted constantly is recorded. */
  private static final int BUSY_TICKS = 10;

  /** How many ticks the expiry may drift from the announced time, because ticks can be late. */
  private static final int MAX_DRIFT_TICKS = 2;

  private final Consensus consensus;
  private final Trace.Source source;
  private final Supplier<TraceLine> begin;
  private final Consumer<TraceLine> end;
  private final long tickMicros;
  private long lastTickMicros;
  private int ticksSinceLine;
  private int skippedSinceLine;
  private long announcedExpiryMicros;

  /** The timeout in the last line, or 0 if the timer has stopped since. */
  private int announcedTimeoutTicks;

  TimerRecorder(
      Consensus consensus,
      Trace.Source source,
      Supplier<TraceLine> begin,
      Consumer<TraceLine> end) {
    this.consensus = consensus;
    this.source = source;
    this.begin = begin;
    this.end = end;
    tickMicros = TimeUnit.MICROSECONDS.convert(source.tick());
    lastTickMicros = source.micros().getAsLong();
  }

  void recordNow() {
    record(current(), "running");
  }

  /** With {@code isUrgent}, a changed timer is recorded even if it has only just been restarted. */
  void recordAfterTick(boolean isUrgent) {
    lastTickMicros = source.micros().getAsLong();
    ticksSinceLine++;
    TimerView timer = current();
    boolean isQuiet = timer == null || timer.timeoutTicks() - timer.leftTicks() >= QUIET_TICKS;
    if (isUrgent || isQuiet || ticksSinceLine >= BUSY_TICKS) {
      record(timer, "running");
    }
  }

  void skipTicks(int count) {
    lastTickMicros = Math.min(source.micros().getAsLong(), lastTickMicros + count * tickMicros);
    ticksSinceLine += count;
    skippedSinceLine = Math.min(QUIET_TICKS, skippedSinceLine + count);
  }

  /**
   * Returns whether the node sleeps between messages, so that a restart must be recorded at once.
   */
  boolean isIdle() {
    return skippedSinceLine >= QUIET_TICKS;
  }

  /** Returns whether the last line still describes the timer. */
  boolean isRecorded() {
    TimerView timer = current();
    return timer == null || isAnnounced(timer, source.micros().getAsLong());
  }

  private boolean isAnnounced(TimerView timer, long now) {
    long drift = Math.abs(now + leftMicros(timer, now) - announcedExpiryMicros);
    return timer.timeoutTicks() == announcedTimeoutTicks && drift <= MAX_DRIFT_TICKS * tickMicros;
  }

  private long leftMicros(TimerView timer, long now) {
    long sinceTick = Math.clamp(now - lastTickMicros, 0, tickMicros);
    return Math.max(0, timer.leftTicks() * tickMicros - sinceTick);
  }

  /** The caller must call {@link #recordNow} before the step, so that only its effect is seen. */
  void recordAfterLostConnection() {
    TimerView timer = current();
    record(
        timer,
        timer != null && timer.timeoutTicks() < announcedTimeoutTicks ? "shortened" : "running");
  }

  private @Nullable TimerView current() {
    return consensus.electionTimer().orElse(null);
  }

  private void record(@Nullable TimerView timer, String type) {
    if (timer == null) {
      announcedTimeoutTicks = 0;
      return;
    }
    long now = source.micros().getAsLong();
    if (isAnnounced(timer, now)) {
      return;
    }
    long left = leftMicros(timer, now);
    announcedTimeoutTicks = timer.timeoutTicks();
    announcedExpiryMicros = now + left;
    ticksSinceLine = 0;
    skippedSinceLine = 0;
    end.accept(
        begin
            .get()
            .with("type", type)
            .with("left", left)
            .with("timeout", timer.timeoutTicks() * tickMicros));
  }
}
