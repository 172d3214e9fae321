package dev.trimaran.raft.node;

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
import dev.trimaran.raft.node.snapshot.FoundSnapshot;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.wal.RecoveredLog;
import dev.trimaran.raft.node.wal.Recovery;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state on the disk at start: a snapshot, and the log that continues it.
 *
 * @param snapshot the latest one
 * @param sound whether the snapshot is readable; if not, the log is kept and has all its entries
 * @param log as it was read
 * @param restored the state for the core
 * @param resetTo the snapshot after which the log must start anew, else null. A crash can interrupt
 *     an install after the snapshot is durable: then the log is empty, ends before the snapshot or
 *     contradicts it
 */
record StoredState(
    SnapshotStore.@Nullable Stored snapshot,
    boolean sound,
    RecoveredLog log,
    Restored restored,
    @Nullable SnapshotMeta resetTo) {

  static StoredState read(World world, RaftNodeConfig config, Set<PlantedBug> bugs)
      throws IOException {
    StoredState stored;
    FoundSnapshot found;
    try {
      found = FoundSnapshot.read(world.disk(), config.identity());
      stored =
          switch (config.retention()) {
            case COMPACT -> compacted(world, config.identity(), found, bugs);
            case KEEP -> kept(world, config, found);
          };
    } catch (DamagedFileException e) {
      throw Remedy.of(e, config, world.disk());
    }
    DamagedFileException shorter = stored.log().shorter();
    if (shorter != null && config.voters().size() == 1) {
      throw Remedy.ofLostEnd(shorter, config, world.disk());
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
   * Reads the log from the last entry of the snapshot on; earlier entries stay on the disk. Of a
   * damaged snapshot it uses only the name, since the log has all its entries.
   */
  private static StoredState kept(World world, RaftNodeConfig config, FoundSnapshot found)
      throws IOException {
    FoundSnapshot.Damaged damaged = found.damaged();
    SnapshotStore.Stored snapshot = found.sound();
    boolean sound = snapshot != null || damaged == null;
    if (snapshot == null && damaged != null) {
      Configuration initial = Configuration.of(config.voters());
      SnapshotMeta named = new SnapshotMeta(damaged.index(), damaged.term(), initial);
      snapshot = new SnapshotStore.Stored(named, damaged.path());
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
    boolean whole = entries.isEmpty() ? meta == null : entries.getFirst().index() == from;
    if (!whole || (meta != null && entries.getFirst().term() != meta.term())) {
      throw new DamagedFileException(
          "wal", 0, "entry " + from + ", the last entry of the latest snapshot, is not in the log");
    }
    Restored restored = new Restored(log.hardState(), meta, entries, Retention.KEEP);
    return new StoredState(snapshot, sound, log, restored, null);
  }

  private static StoredState compacted(
      World world, StorageIdentity identity, FoundSnapshot found, Set<PlantedBug> bugs)
      throws IOException {
    SnapshotStore.Stored snapshot = found.sound();
    RecoveredLog log = Recovery.read(world.disk(), identity);
    SnapshotMeta meta = snapshot == null ? null : snapshot.meta();
    List<Entry> entries = log.entries();
    refuseGap(meta, log, found.damaged());
    boolean anew =
        meta != null
            && isOvertaken(meta, entries)
            && !bugs.contains(PlantedBug.SNAPSHOT_WITHOUT_LOG_RESET);
    Restored restored = new Restored(log.hardState(), meta, anew ? List.of() : entries);
    return new StoredState(snapshot, true, log, restored, anew ? meta : null);
  }

  /** The latest snapshot if it can be read. */
  SnapshotStore.@Nullable Stored usable() {
    return sound ? snapshot : null;
  }

  /** Whether this node has never run, according to its files. */
  boolean isEmpty() {
    return snapshot == null
        && restored.entries().isEmpty()
        && restored.hardState().equals(HardState.INITIAL);
  }

  /** Fails unless the log begins where the snapshot ends, or before. */
  private static void refuseGap(
      @Nullable SnapshotMeta meta, RecoveredLog log, FoundSnapshot.@Nullable Damaged damaged)
      throws DamagedFileException {
    List<Entry> entries = log.entries();
    long end = meta == null ? 0 : meta.index();
    long first = entries.isEmpty() ? log.base() + 1 : entries.getFirst().index();
    boolean whole = first <= end + 1;
    if (damaged != null && (!whole || entries.isEmpty())) {
      throw damaged.cause();
    } else if (!whole) {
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

  private static boolean isOvertaken(SnapshotMeta meta, List<Entry> entries) {
    if (entries.isEmpty()) {
      return true; // the log may have started anew after an earlier snapshot
    }
    long first = entries.getFirst().index();
    if (entries.getLast().index() < meta.index()) {
      return true;
    }
    return first <= meta.index() && entries.get((int) (meta.index() - first)).term() != meta.term();
  }
}
