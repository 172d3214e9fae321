package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file that states a fact about a cluster node's other files. It only decides how far the
 * next start trusts them, so failures are logged and ignored.
 */
record Marker(Disk disk, String name) {

  private static final Logger LOG = LoggerFactory.getLogger(Marker.class);

  /** The node saved everything before it stopped. */
  static Marker cleanStop(Disk disk) {
    return new Marker(disk, "stopped-cleanly");
  }

  boolean exists() {
    try {
      return disk.exists(name);
    } catch (IOException e) {
      LOG.warn("cannot read {}", disk.describe(name), e);
      return false;
    }
  }

  /** Removes the marker, and returns whether it existed. */
  boolean take() {
    if (!exists()) {
      return false;
    }
    disk.delete(name, Disk.IoQueue.LOG, failure -> {});
    disk.syncDirectory("", Disk.IoQueue.LOG, failure -> {});
    return true;
  }

  /** Creates the marker, and then runs {@code done} on any thread. */
  void write(Runnable done) {
    try {
      disk.open(name, Disk.IoQueue.LOG).close();
      disk.syncDirectory("", Disk.IoQueue.LOG, failure -> done.run());
    } catch (IOException e) {
      LOG.warn("cannot create {}", disk.describe(name), e);
      done.run();
    }
  }
}
