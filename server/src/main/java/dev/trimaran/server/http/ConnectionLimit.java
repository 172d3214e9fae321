package dev.trimaran.server.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the connections of clients that this process has no room for: those that only connect
 * could otherwise take all its files, and the next snapshot or peer would end the node. What is
 * open is counted by the system, since the roles of a process share its files; that costs time, so
 * it is done anew only after an eighth of the room was given away.
 */
final class ConnectionLimit {

  /** Files that clients leave to the node itself, as etcd does. */
  static final int RESERVED_FILES = 150;

  /** What an idle connection takes of the heap, generously. */
  private static final long BYTES = 64 << 10;

  /** The part of the heap that connections may take. */
  private static final int HEAP_SHARE = 2;

  private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long WARN_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

  /** There is one limit for each process, so there is one of these. */
  static final ConnectionLimit OF_PROCESS = ofProcess();

  private final long mostFiles;
  private final long mostConnections;
  private final LongSupplier openFiles;
  private final LongSupplier nanoTime;
  private long connections;
  private long room;
  private long looked;
  private long warned;
  private long refused;

  /**
   * @param mostFiles that the process may have open
   * @param mostConnections that its memory carries
   * @param openFiles how many are open now
   */
  ConnectionLimit(
      long mostFiles, long mostConnections, LongSupplier openFiles, LongSupplier nanoTime) {
    this.mostFiles = mostFiles;
    this.mostConnections = mostConnections;
    this.openFiles = openFiles;
    this.nanoTime = nanoTime;
    this.looked = nanoTime.getAsLong() - LOOK_AGAIN_NANOS;
    this.warned = nanoTime.getAsLong() - WARN_AGAIN_NANOS;
  }

  private static ConnectionLimit ofProcess() {
    long byMemory = Runtime.getRuntime().maxMemory() / HEAP_SHARE / BYTES;
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? new ConnectionLimit(
            system.getMaxFileDescriptorCount(),
            byMemory,
            system::getOpenFileDescriptorCount,
            System::nanoTime)
        : new ConnectionLimit(Long.MAX_VALUE, byMemory, () -> 0, System::nanoTime);
  }

  /** Takes a connection, or closes it and returns false. */
  boolean admit(Channel channel) {
    if (!take()) {
      channel.close();
      return false;
    }
    channel.closeFuture().addListener(_ -> release());
    return true;
  }

  synchronized boolean take() {
    if (connections >= mostConnections || !hasFiles()) {
      refuse();
      return false;
    }
    room--;
    connections++;
    return true;
  }

  synchronized void release() {
    connections--;
  }

  private boolean hasFiles() {
    long now = nanoTime.getAsLong();
    if (room <= 0 && now - looked >= 0) {
      long left = mostFiles - RESERVED_FILES - openFiles.getAsLong();
      room = Math.ceilDiv(left, 8);
      looked = left > 0 ? now : now + LOOK_AGAIN_NANOS;
    }
    return room > 0;
  }

  private void refuse() {
    refused++;
    long now = nanoTime.getAsLong();
    if (now - warned >= WARN_AGAIN_NANOS) {
      warned = now;
      LOG.warn(
          "rejected {} client connections so far: {} are open, the limit of open files is {} ({}"
              + " reserved for the node), and the heap has room for {} connections; raise the limit"
              + " of open files (ulimit -n) or the heap size, or look for clients that leak"
              + " connections",
          refused,
          connections,
          mostFiles,
          RESERVED_FILES,
          mostConnections);
    }
  }
}
