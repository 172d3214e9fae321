package dev.trimaran.server.restore;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the progress of a long step of a restore every few seconds. */
final class RestoreProgress {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final String step;
  private final long total;
  private long loggedNanos = System.nanoTime();

  RestoreProgress(String step, long total) {
    this.step = step;
    this.total = total;
  }

  void update(long done) {
    if (total > 0 && System.nanoTime() - loggedNanos >= INTERVAL.toNanos()) {
      loggedNanos = System.nanoTime();
      LOG.info("{}: {} %", step, 100 * done / total);
    }
  }
}
