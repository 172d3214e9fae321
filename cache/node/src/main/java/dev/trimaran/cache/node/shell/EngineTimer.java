package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Clock;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Reads the wall clock for the engine, and wakes the engine when its next tick is due.
 *
 * <p>The engine keeps all times on the wall clock, which can jump. This class detects a jump by
 * comparing the wall clock with the monotonic clock, and reports it before the engine sees the new
 * time. Timeouts therefore keep their duration, while keys expire by the new time.
 */
final class EngineTimer {

  /** Smaller differences between the clocks are rounding errors, or accumulate until they count. */
  private static final long MIN_JUMP_MS = 50;

  private final Clock clock;
  private final CacheEngine engine;
  private final Alarm alarm;
  private final BooleanSupplier isScriptBusy;
  private final Runnable onJump;
  private long lastMs;

  /** Wall-clock time minus monotonic time, as of the last jump. */
  private long offsetMs;

  /**
   * Creates a timer.
   *
   * @param onJump replaces any copy of the time from before a jump
   */
  EngineTimer(
      Clock clock, CacheEngine engine, Alarm alarm, BooleanSupplier isScriptBusy, Runnable onJump) {
    this.clock = clock;
    this.engine = engine;
    this.alarm = alarm;
    this.isScriptBusy = isScriptBusy;
    this.onJump = onJump;
    lastMs = clock.currentTimeMillis();
    offsetMs = lastMs - monotonicMs();
  }

  /** Reads the wall clock. The monotonic clock is read at most once per millisecond. */
  long read() {
    long nowMs = clock.currentTimeMillis();
    // A busy script keeps the time at which it started, so a jump is reported after the script.
    if (nowMs == lastMs || isScriptBusy.getAsBoolean()) {
      return nowMs;
    }
    lastMs = nowMs;
    long jumpMs = nowMs - monotonicMs() - offsetMs;
    if (Math.abs(jumpMs) >= MIN_JUMP_MS) {
      offsetMs += jumpMs;
      engine.clockJumped(jumpMs);
      alarm.invalidate();
      onJump.run();
    }
    return lastMs;
  }

  /** Returns the time of the last {@link #read} outside a busy script. */
  long lastMs() {
    return lastMs;
  }

  private long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
  }

  /** Sets the alarm for the engine's next tick. */
  void schedule() {
    alarm.wakeAt(nextTick(), lastMs);
  }

  /** Returns whether {@link #schedule} would change the alarm. */
  boolean needsScheduling() {
    return alarm.isLaterThan(nextTick());
  }

  private long nextTick() {
    long next = engine.nextTick();
    return next == Keyspace.NO_EXPIRY ? Alarm.NEVER : next;
  }
}
