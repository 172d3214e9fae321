package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.core.commands.server.HostProcess.DiskProblem;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.node.persistence.Persistence;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Derives the engine's and the cluster's view of the disk from one source, so that they agree. */
final class DiskStates {

  private DiskStates() {}

  static DiskProblem problem(@Nullable Persistence persistence) {
    if (persistence == null) {
      return DiskProblem.NONE;
    }
    if (persistence.isFull()) {
      return DiskProblem.FULL;
    }
    if (persistence.isAlmostFull()) {
      return DiskProblem.ALMOST_FULL;
    }
    return persistence.isFailing() ? DiskProblem.SNAPSHOT_FAILED : DiskProblem.NONE;
  }

  /** A problem counts only if it makes the engine reject writes. */
  static DiskState of(@Nullable Persistence persistence, CacheEngine engine) {
    return switch (problem(persistence)) {
      case NONE -> DiskState.WRITABLE;
      case SNAPSHOT_FAILED -> stopsWrites(engine) ? DiskState.SNAPSHOT_FAILED : DiskState.WRITABLE;
      case ALMOST_FULL -> stopsWrites(engine) ? DiskState.ALMOST_FULL : DiskState.WRITABLE;
      case FULL -> DiskState.FULL;
    };
  }

  /**
   * Returns whether a newly enabled append-only log is still waiting for a snapshot of the data
   * that existed before the log. The log cannot be replayed without that snapshot.
   *
   * @throws IOException if the snapshot failed for another reason than a full disk
   */
  static boolean isLogStarting(@Nullable Persistence active) throws IOException {
    if (active == null || !active.durability().appendOnly() || !active.isSwitching()) {
      return false;
    }
    if (!active.isSaving() && active.saved().failedMs() != 0) {
      if (active.snapshotLackedSpace()) {
        return false; // The node serves reads, and retries the snapshot.
      }
      throw new IOException(
          "cannot start the append-only log because its base snapshot failed; see the previous log"
              + " message for the reason");
    }
    return true;
  }

  private static boolean stopsWrites(CacheEngine engine) {
    return engine.settings().text("stop-writes-on-bgsave-error").equals("yes");
  }
}
