package dev.trimaran.server.http;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.trimaran.base.hosting.Hosting;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects client connections when the process is short of file descriptors or heap. Idle
 * connections could otherwise use up all descriptors, and the node would crash the next time it
 * wrote a snapshot or connected to a peer.
 *
 * <p>Counting connections is not enough, because everything in the process shares the descriptor
 * limit. The number of open files is therefore queried from the operating system. That query is
 * slow, so it is repeated only after an eighth of the remaining descriptors have been used.
 */
final class ConnectionLimit {

  /** The number of file descriptors reserved for the node itself, as in etcd. */
  static final int RESERVED_FILES = 150;

  /** A generous estimate of the heap used by an idle connection. */
  private static final long BYTES_PER_CONNECTION = 64 << 10;

  /** Connections may use at most the heap size divided by this number. */
  private static final int HEAP_DIVISOR = 2;

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long WARN_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

  /** The single instance, because the limits apply to the whole process. */
  static final ConnectionLimit INSTANCE = ofProcess();

  private final long maxFiles;
  private final long maxConnections;
  private final LongSupplier openFiles;
  private final LongSupplier nanoTime;
  private long connections;
  private long acceptsUntilRecheck;
  private long nextCheck;
  private long lastWarningNanos;
  private long rejected;

  /**
   * Creates a limit.
   *
   * @param maxFiles the maximum number of open files for the process
   * @param maxConnections the maximum number of connections that fit into the heap
   * @param openFiles supplies the current number of open files
   */
  ConnectionLimit(
      long maxFiles, long maxConnections, LongSupplier openFiles, LongSupplier nanoTime) {
    this.maxFiles = maxFiles;
    this.maxConnections = maxConnections;
    this.openFiles = openFiles;
    this.nanoTime = nanoTime;
    this.nextCheck = nanoTime.getAsLong() - RECHECK_NANOS;
    this.lastWarningNanos = nanoTime.getAsLong() - WARN_AGAIN_NANOS;
  }

  private static ConnectionLimit ofProcess() {
    long byMemory = Hosting.heapBytes() / HEAP_DIVISOR / BYTES_PER_CONNECTION;
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? new ConnectionLimit(
            system.getMaxFileDescriptorCount(),
            byMemory,
            system::getOpenFileDescriptorCount,
            System::nanoTime)
        : new ConnectionLimit(Long.MAX_VALUE, byMemory, () -> 0, System::nanoTime);
  }

  /** Accepts a connection, or closes it and returns false. */
  boolean admit(Channel channel) {
    if (!tryAcquire()) {
      channel.close();
      return false;
    }
    channel.closeFuture().addListener(unused -> release());
    return true;
  }

  synchronized boolean tryAcquire() {
    if (connections >= maxConnections || !hasFreeDescriptors()) {
      reject();
      return false;
    }
    acceptsUntilRecheck--;
    connections++;
    return true;
  }

  synchronized void release() {
    connections--;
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

  private void reject() {
    rejected++;
    long now = nanoTime.getAsLong();
    if (now - lastWarningNanos >= WARN_AGAIN_NANOS) {
      lastWarningNanos = now;
      LOG.warn(
          "rejected {} client connections so far: {} are open, the limit of open files is {} ({}"
              + " reserved for the node), and the heap has room for {} connections; raise the limit"
              + " of open files (ulimit -n) or the heap size, or look for clients that leak"
              + " connections",
          rejected,
          connections,
          maxFiles,
          RESERVED_FILES,
          maxConnections);
    }
  }
}
