package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.model.Notices;

/** Logs the start and the end of resyncs into this node that take long, for all shards together. */
final class ResyncLog {

  /** Resyncs are logged when they have been running for this long. */
  private static final long LONG_MS = 2000;

  /** Resyncs have ended when no entry has arrived for this long. */
  private static final long QUIET_MS = 2000;

  private final Notices notices;
  private long startedMs;
  private long receivedMs;
  private long bytes;
  private int completed;
  private boolean isLogged;

  ResyncLog(Notices notices) {
    this.notices = notices;
  }

  void received(int entryBytes, long nowMs) {
    if (bytes == 0) {
      startedMs = nowMs;
      completed = 0;
    }
    bytes += entryBytes;
    receivedMs = nowMs;
  }

  void completed() {
    completed++;
  }

  void tick(long nowMs) {
    if (bytes > 0 && !isLogged && receivedMs - startedMs >= LONG_MS) {
      isLogged = true;
      notices.info("copying replicas from other nodes: received " + (bytes >> 20) + " MiB so far");
    }
    if (bytes > 0 && nowMs - receivedMs >= QUIET_MS) {
      if (isLogged) {
        notices.info(
            "copied "
                + (bytes >> 20)
                + " MiB from other nodes in "
                + (receivedMs - startedMs)
                + " ms; completed replicas: "
                + completed);
      }
      bytes = 0;
      isLogged = false;
    }
  }
}
