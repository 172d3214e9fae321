package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a snapshot begins automatically, by Redis's rules. */
final class SnapshotSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

  /** The pause after a failed snapshot, before another begins automatically. */
  private static final long RETRY_MS = 5_000;

  private LogGrowth growth = LogGrowth.DEFAULT;

  void growth(LogGrowth limit) {
    growth = limit;
  }

  /** Whether the pause after a failed snapshot is over. */
  static boolean mayTry(SnapshotStats saved, long nowMs) {
    return saved.failedMs() == 0 || nowMs - saved.failedMs() > RETRY_MS;
  }

  /**
   * Whether one of the save points is reached.
   *
   * @param changes since the last snapshot
   */
  boolean isDue(List<SavePoint> points, SnapshotStats saved, long nowMs, long changes) {
    for (SavePoint point : points) {
      if (changes >= Math.max(1, point.changes())
          && nowMs - saved.lastMs() > TimeUnit.SECONDS.toMillis(point.seconds())) {
        LOG.info("{} changes in {} s: starting a snapshot", changes, point.seconds());
        return true;
      }
    }
    return false;
  }

  /** Whether the log is too long in comparison with its snapshot. */
  boolean isLong(SnapshotStats saved, long logBytes) {
    boolean isLong = growth.isPassed(saved.bytes(), logBytes);
    if (isLong) {
      LOG.info(
          "the log has {} bytes and its snapshot {}: starting a snapshot", logBytes, saved.bytes());
    }
    return isLong;
  }
}
