package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the free disk space. */
final class FreeSpace {

  private static final Logger LOG = LoggerFactory.getLogger(Persistence.class);

  /**
   * Writes are rejected when free disk space falls below this reserve. The reserve leaves room for
   * two kinds of log entry: writes that arrive before the free space is next checked, and key
   * expirations, which continue even while writes are rejected.
   */
  private static final long RESERVE_BYTES = 64L << 20;

  private final Disk disk;
  private boolean isLow;

  FreeSpace(Disk disk) {
    this.disk = disk;
  }

  boolean isLow() {
    return isLow;
  }

  void check(boolean isLogging) {
    try {
      boolean before = isLow;
      isLow = disk.usableBytes() < RESERVE_BYTES;
      if (isLow && !before && isLogging) {
        LOG.error("the disk is almost full: writes are rejected until space is freed");
      } else if (before && !isLow && isLogging) {
        LOG.info("the disk has enough free space again");
      }
    } catch (NoSuchFileException e) {
      if (!isLow && isLogging) {
        LOG.error("writes are rejected: {}", e.getMessage());
      }
      isLow = true;
    } catch (IOException e) {
      LOG.warn("cannot determine the free disk space", e);
    }
  }
}
