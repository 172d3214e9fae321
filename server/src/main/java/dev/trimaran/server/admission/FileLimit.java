package dev.trimaran.server.admission;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Rejects client connections when the process is short of file descriptors. Idle connections could
 * otherwise use up all descriptors, and the node would crash the next time it wrote a snapshot or
 * connected to a peer.
 *
 * <p>Counting connections is not enough, because everything in the process shares the descriptor
 * limit. The number of open files is therefore queried from the operating system. That query is
 * slow, so it is repeated only after an eighth of the remaining descriptors have been used.
 */
final class FileLimit {

  /** The number of file descriptors reserved for the node itself, as in etcd. */
  static final int RESERVED_FILES = 150;

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The single instance, because the limit applies to the whole process. */
  static final FileLimit INSTANCE = ofProcess();

  private final long maxFiles;

  private final LongSupplier openFiles;
  private final LongSupplier nanoTime;

  private long acceptsUntilRecheck;
  private long nextCheck;

  /**
   * Creates a limit.
   *
   * @param maxFiles the maximum number of open files for the process
   * @param openFiles supplies the current number of open files
   */
  FileLimit(long maxFiles, LongSupplier openFiles, LongSupplier nanoTime) {
    this.maxFiles = maxFiles;

    this.openFiles = openFiles;
    this.nanoTime = nanoTime;
    this.nextCheck = nanoTime.getAsLong() - RECHECK_NANOS;
  }

  private static FileLimit ofProcess() {

    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? new FileLimit(
            system.getMaxFileDescriptorCount(),
            system::getOpenFileDescriptorCount,
            System::nanoTime)
        : new FileLimit(Long.MAX_VALUE, () -> 0, System::nanoTime);
  }

  long maxFiles() {
    return maxFiles;
  }

  synchronized boolean tryAcquire() {
    if (!hasFreeDescriptors()) {
      return false;
    }
    acceptsUntilRecheck--;
    return true;
  }

  private boolean hasFreeDescriptors() {
    long now = nanoTime.getAsLong();
    if (acceptsUntilRecheck <= 0 && now - nextCheck >= 0) {
      long remaining = maxFiles - RESERVED_FILES - openFiles.getAsLong();
      acceptsUntilRecheck = Math.ceilDiv(remaining, 8);
      nextCheck = remaining > 0 ? now : now + RECHECK_NANOS;
    }
    return acceptsUntilRecheck > 0;
  }
}
