package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Clock;
import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when to start an automatic snapshot, following Redis's rules and the monotonic clock. */
final class SnapshotSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

  /** The delay after a failed snapshot before the next automatic attempt. */
  private static final long RETRY_MS = 5_000;

  private final Clock clock;
  private LogGrowth growth = LogGrowth.DEFAULT;
  private long startedNanos;

  /** When the last successful snapshot started, or else when the files were loaded. */
  private long savedNanos;

  private long failedNanos;

  SnapshotSchedule(Clock clock) {
    this.clock = clock;
  }

  void loaded() {
    savedNanos = clock.nanoTime();
  }

  void started() {
    startedNanos = clock.nanoTime();
  }

  void succeeded() {
    savedNanos = startedNanos;
  }

  void failed() {
    failedNanos = clock.nanoTime();
  }

  /** Returns the time since the latest snapshot started. */
  long runningMs() {
    return msSince(startedNanos);
  }

  private long msSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - nanos);
  }

  void growth(LogGrowth limit) {
    growth = limit;
  }

  /** Returns whether the delay after a failed snapshot has elapsed. */
  boolean mayTry(SnapshotStats saved) {
    return saved.failedMs() == 0 || msSince(failedNanos) > RETRY_MS;
  }

  /**
   * Returns whether one of the {@code save} rules calls for a snapshot now.
   *
   * @param changes the number of changes since the last snapshot
   */
  boolean isDue(List<SavePoint> points, long changes) {
    for (SavePoint point : points) {
      if (changes >= Math.max(1, point.changes())
          && msSince(savedNanos) > TimeUnit.SECONDS.toMillis(point.seconds())) {
        LOG.info("{} changes in {} s: starting a snapshot", changes, point.seconds());
        return true;
      }
    }
    return false;
  }

  /** Returns whether the log has grown too large relative to its snapshot. */
  boolean isLogTooLarge(SnapshotStats saved, long logBytes) {
    boolean isLogTooLarge = growth.isPassed(saved.bytes(), logBytes);
    if (isLogTooLarge) {
      LOG.info(
          "the log has {} bytes and its snapshot {}: starting a snapshot", logBytes, saved.bytes());
    }
    return isLogTooLarge;
  }
}
