package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.DataFiles;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;

/**
 * Determines whether a cluster node's files contain every write that the node has acknowledged. The
 * answer depends on how the files were written, not on the settings with which they are read.
 */
public final class FileHistory {

  private final Marker cleanStop;

  /** The log has not been synced before every acknowledgement. */
  private final Marker unsynced;

  /** An earlier process may have lost writes. A later clean stop does not bring them back. */
  private final Marker lagging;

  private DataFiles.Log log = DataFiles.Log.NONE;
  private boolean hasFiles;
  private boolean isTorn;
  private boolean isTracking;
  private boolean wereCurrent;
  private boolean isMarkedUnsynced;
  private boolean isMarkedLagging;

  FileHistory(Disk disk) {
    cleanStop = Marker.cleanStop(disk);
    unsynced = new Marker(disk, "log-unsynced");
    lagging = new Marker(disk, "may-lack-writes");
  }

  void loaded(Recovery.Recovered found, Durability durability) {
    hasFiles = found.generation() > 0;
    isTorn = found.isTorn();
    if (found.log() != null && durability.appendOnly()) {
      log = durability.sync() == SyncPolicy.ALWAYS ? DataFiles.Log.SYNCED : DataFiles.Log.UNSYNCED;
    }
  }

  /** Reads the markers, and maintains them from now on. A standalone node has no markers. */
  public void track(Durability durability) {
    isTracking = true;
    boolean wasStoppedCleanly = cleanStop.take();
    boolean wasSynced = log == DataFiles.Log.SYNCED && !unsynced.exists();
    isMarkedLagging = lagging.exists();
    // A torn write and a damaged acknowledged write look the same.
    wereCurrent = (wasStoppedCleanly || wasSynced) && !isTorn && !isMarkedLagging;
    if (hasFiles && !wereCurrent && !isMarkedLagging) {
      isMarkedLagging = true;
      lagging.write(() -> {});
    }
    configured(durability, durability.appendOnly() || log != DataFiles.Log.NONE);
    if (!isMarkedUnsynced) {
      unsynced.take();
    }
  }

  /** Must be called when the settings of the log change. */
  void configured(Durability durability, boolean hasLog) {
    boolean syncs = durability.appendOnly() && durability.sync() == SyncPolicy.ALWAYS;
    if (isTracking && hasLog && !syncs && !isMarkedUnsynced) {
      isMarkedUnsynced = true;
      unsynced.write(() -> {});
    }
  }

  /** Records that everything is saved, and then runs {@code done} on any thread. */
  void stoppedCleanly(Runnable done) {
    if (isTracking) {
      cleanStop.write(done);
    } else {
      done.run();
    }
  }

  /** See {@link DataFiles#logAtStart}. */
  public DataFiles.Log logAtStart() {
    return log;
  }

  /** See {@link DataFiles#wereCurrentAtStart}. */
  public boolean wereCurrentAtStart() {
    return wereCurrent;
  }

  /** See {@link DataFiles#markCurrent}. */
  public void markCurrent() {
    if (isMarkedLagging) {
      isMarkedLagging = false;
      lagging.take();
    }
  }
}
