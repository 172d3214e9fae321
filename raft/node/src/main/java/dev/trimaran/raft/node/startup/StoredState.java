package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.FoundSnapshot;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.wal.RecoveredLog;
import dev.trimaran.raft.node.wal.Recovery;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state found on disk at startup: a snapshot and the log that follows it.
 *
 * @param snapshot the latest snapshot, or null if there is none
 * @param intact whether the snapshot is readable. An unreadable snapshot is tolerated only if the
 *     log is never compacted, because the state can then be rebuilt from the log.
 * @param log the log as read from disk
 * @param restored the state to pass to the consensus core
 * @param resetTo the snapshot after which the log must restart empty, or null if the log can be
 *     used as it is. The log must restart if the node crashed while installing a snapshot from the
 *     leader. The snapshot is then durable, but the old log may be empty, end before the snapshot
 *     or conflict with it.
 */
public record StoredState(
    SnapshotStore.@Nullable Stored snapshot,
    boolean intact,
    RecoveredLog log,
    Restored restored,
    @Nullable SnapshotMeta resetTo) {

  public static StoredState read(World world, NodeSettings config, Set<PlantedBug> bugs)
      throws IOException {
    StoredState stored;
    FoundSnapshot found;
    try {
      found = FoundSnapshot.read(world.disk(), config.identity());
      stored =
          switch (config.retention()) {
            case COMPACT -> readCompacted(world, config.identity(), found, bugs);
            case KEEP -> readKept(world, config, found);
          };
    } catch (DamagedFileException e) {
      throw Remedy.addInstructions(e, config, world.disk());
    }
    DamagedFileException truncation = stored.log().truncation();
    if (truncation != null && config.voters().size() == 1) {
      throw Remedy.addTruncatedLogInstructions(truncation, config, world.disk());
    }
    FoundSnapshot.Damaged damaged = found.damaged();
    if (damaged != null) {
      config
          .logger()
          .warn(
              "{} The file is only a checkpoint and no data is lost; its content will be rebuilt"
                  + " from the log",
              damaged.cause().on(world.disk()).getMessage());
    }
    return stored;
  }

  /**
   * Reads a log that is never compacted. Only the entries from the snapshot's last index onward are
   * loaded into memory. If the snapshot is damaged, its index and term are taken from its file
   * name, and the state is later rebuilt from the log.
   */
  private static StoredState readKept(World world, NodeSettings config, FoundSnapshot found)
      throws IOException {
    FoundSnapshot.Damaged damaged = found.damaged();
    SnapshotStore.Stored snapshot = found.intact();
    boolean intact = snapshot != null || damaged == null;
    if (snapshot == null && damaged != null) {
      Configuration initial = Configuration.of(config.voters());
      SnapshotMeta metaFromName = new SnapshotMeta(damaged.index(), damaged.term(), initial);
      snapshot = new SnapshotStore.Stored(metaFromName, damaged.path());
    }
    SnapshotMeta meta = snapshot == null ? null : snapshot.meta();
    long from = meta == null ? 1 : meta.index();
    RecoveredLog log = Recovery.readKept(world.disk(), config.identity(), from);
    List<Entry> entries = log.entries();
    int first = 0;
    while (first < entries.size() && entries.get(first).index() < from) {
      first++;
    }
    entries = List.copyOf(entries.subList(first, entries.size()));
    boolean complete = entries.isEmpty() ? meta == null : entries.getFirst().index() == from;
    if (!complete || (meta != null && entries.getFirst().term() != meta.term())) {
      throw new DamagedFileException(
          "wal", 0, "entry " + from + ", the last entry of the latest snapshot, is not in the log");
    }
    Restored restored = new Restored(log.hardState(), meta, entries, Retention.KEEP);
    return new StoredState(snapshot, intact, log, restored, null);
  }

  private static StoredState readCompacted(
      World world, StorageIdentity identity, FoundSnapshot found, Set<PlantedBug> bugs)
      throws IOException {
    SnapshotStore.Stored snapshot = found.intact();
    RecoveredLog log = Recovery.read(world.disk(), identity);
    SnapshotMeta meta = snapshot == null ? null : snapshot.meta();
    List<Entry> entries = log.entries();
    requireNoGap(meta, log, found.damaged());
    boolean reset =
        meta != null
            && isSuperseded(meta, entries)
            && !bugs.contains(PlantedBug.SNAPSHOT_WITHOUT_LOG_RESET);
    Restored restored = new Restored(log.hardState(), meta, reset ? List.of() : entries);
    return new StoredState(snapshot, true, log, restored, reset ? meta : null);
  }

  /** Returns the latest snapshot, or null if there is none or it is unreadable. */
  public SnapshotStore.@Nullable Stored usableSnapshot() {
    return intact ? snapshot : null;
  }

  /** Returns whether the files show that this node has never run. */
  public boolean isEmpty() {
    return snapshot == null
        && restored.entries().isEmpty()
        && restored.hardState().equals(HardState.INITIAL);
  }

  /** Checks that there is no gap between the snapshot and the log. */
  private static void requireNoGap(
      @Nullable SnapshotMeta meta, RecoveredLog log, FoundSnapshot.@Nullable Damaged damaged)
      throws DamagedFileException {
    List<Entry> entries = log.entries();
    long end = meta == null ? 0 : meta.index();
    long first = entries.isEmpty() ? log.base() + 1 : entries.getFirst().index();
    boolean complete = first <= end + 1;
    if (damaged != null && (!complete || entries.isEmpty())) {
      throw damaged.cause();
    } else if (!complete) {
      throw new DamagedFileException(
          "wal",
          0,
          "the log starts at entry "
              + first
              + ", but the latest snapshot ends at "
              + end
              + ": a log segment or a snapshot file is missing");
    }
  }

  private static boolean isSuperseded(SnapshotMeta meta, List<Entry> entries) {
    if (entries.isEmpty()) {
      return true; // the log may have been reset after an earlier snapshot
    }
    long first = entries.getFirst().index();
    if (entries.getLast().index() < meta.index()) {
      return true;
    }
    return first <= meta.index() && entries.get((int) (meta.index() - first)).term() != meta.term();
  }
}
