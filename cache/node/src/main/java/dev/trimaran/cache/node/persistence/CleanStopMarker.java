package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file which states that a cluster node saved everything before it stopped. It only
 * decides whether the next start warns of lost writes and can tell damage from a torn write, so
 * failures are logged and ignored.
 */
record CleanStopMarker(Disk disk) {

  private static final Logger LOG = LoggerFactory.getLogger(CleanStopMarker.class);
  private static final String NAME = "stopped-cleanly";

  boolean exists() throws IOException {
    return disk.exists(NAME);
  }

  /** Removes the marker, and returns whether it existed. */
  boolean take() {
    try {
      if (exists()) {
        disk.delete(NAME, Disk.IoQueue.LOG, failure -> {});
        disk.syncDirectory("", Disk.IoQueue.LOG, failure -> {});
        return true;
      }
    } catch (IOException e) {
      LOG.warn("cannot read {}", disk.describe(NAME), e);
    }
    return false;
  }

  /** Creates the marker, and then runs {@code done} on any thread. */
  void write(Runnable done) {
    try {
      disk.open(NAME, Disk.IoQueue.LOG).close();
      disk.syncDirectory("", Disk.IoQueue.LOG, failure -> done.run());
    } catch (IOException e) {
      LOG.warn("cannot create {}", disk.describe(NAME), e);
      done.run();
    }
  }
}
