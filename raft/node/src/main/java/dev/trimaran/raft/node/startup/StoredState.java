package dev.trimaran.raft.node.startup;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.FoundSnapshot;
import dev.trimaran.raft.node.snapshot.SnapshotFile;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.wal.KeptLog;
import dev.trimaran.raft.node.wal.KeptLogReader;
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

  static final int PAGE_ENTRIES = 1000;
  static final int PAGE_BYTES = 4 << 20;

  /**
   * Reads the state without repairing it. This method blocks.
   *
   * @throws DamagedFileException with instructions for the operator, if a file is damaged
   */
  public static StoredState read(World world, NodeSettings config) throws IOException {
    StoredState stored;
    try {
      stored = load(world, config);
    } catch (DamagedFileException e) {
      throw Remedy.find(world.disk(), config).addInstructions(e);
    }
    stored.requireReplaceableTail(world, config);
    return stored;
  }

  /** Rejects a log that has lost its end, unless another voter has the lost entries. */
  void requireReplaceableTail(World world, NodeSettings config) throws IOException {
    DamagedFileException truncation = log.truncation();
    if (truncation != null) {
      Remedy remedy = Remedy.find(world.disk(), config);
      if (remedy.isOnlyVoter()) {
        throw remedy.addTruncatedLogInstructions(truncation);
      }
    }
  }

  /** Like {@link #read}, but accepts a truncated log, and adds no instructions to an error. */
  static StoredState load(World world, NodeSettings config) throws IOException {
    FoundSnapshot found = FoundSnapshot.read(world.disk(), config.identity());
    StoredState stored =
        switch (config.retention()) {
          case COMPACT -> readCompacted(world, config.identity(), found, config.bugs());
          case KEEP -> readKept(world, config, found);
        };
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

  /** Deletes the snapshots that this state does not need. */
  void deleteOlderSnapshots(Disk disk) throws IOException {
    if (snapshot != null && intact) {
      SnapshotFile.deleteBefore(disk, snapshot.path());
    }
  }

  /**
   * Reads a log that is never compacted. Only the entries from the snapshot's last index onward are
   * loaded into memory. If the snapshot is damaged, its index and term are taken from its file name
   * and its configuration from the log. The state is later rebuilt from the log too.
   */
  private static StoredState readKept(World world, NodeSettings config, FoundSnapshot found)
      throws IOException {
    SnapshotStore.Stored snapshot = found.intact();
    FoundSnapshot.Damaged damaged = snapshot == null ? found.damaged() : null;
    long from = snapshot != null ? snapshot.meta().index() : damaged != null ? damaged.index() : 1;
    RecoveredLog log = Recovery.readKept(world.disk(), config.identity(), from);
    requireNoPlaceholders(log);
    List<Entry> entries = log.entries().stream().dropWhile(entry -> entry.index() < from).toList();
    if (damaged != null) {
      requireFirst(entries, from, damaged.term());
      Configuration configuration =
          config.bugs().contains(PlantedBug.VOTERS_FROM_FLAGS)
              ? Configuration.of(config.voters())
              : configurationAt(from, world.disk(), config, requireNonNull(log.kept()));
      snapshot =
          new SnapshotStore.Stored(
              new SnapshotMeta(from, damaged.term(), configuration), damaged.path());
    } else if (snapshot != null) {
      requireFirst(entries, from, snapshot.meta().term());
    } else if (!entries.isEmpty()) {
      requireFirst(entries, 1, entries.getFirst().term());
    }
    SnapshotMeta meta = snapshot == null ? null : snapshot.meta();
    Restored restored = new Restored(log.hardState(), meta, entries, Retention.KEEP);
    return new StoredState(snapshot, damaged == null, log, restored, null);
  }

  private static void requireFirst(List<Entry> entries, long index, long term)
      throws DamagedFileException {
    if (entries.isEmpty()
        || entries.getFirst().index() != index
        || entries.getFirst().term() != term) {
      throw new DamagedFileException(
          "wal",
          0,
          "entry " + index + ", the last entry of the latest snapshot, is not in the log");
    }
  }

  /**
   * Rejects a log that ends in placeholders. A rewritten segment has an empty placeholder for each
   * entry that a later segment overwrites. If that later segment is gone, a leader could find a
   * placeholder to match its own entry, and this node would apply the empty entry.
   */
  private static void requireNoPlaceholders(RecoveredLog log) throws DamagedFileException {
    RecoveredLog.End end = log.tail().end();
    if (end != null
        && log.tail().current() == null
        && log.entries().stream()
            .anyMatch(e -> e.kind() != EntryKind.NOOP && e.data().length == 0)) {
      throw new DamagedFileException(
          end.path(), 0, "the segment that replaces its last entries is missing");
    }
  }

  /**
   * Returns the configuration in force at an index of a kept log. Reads, and thereby verifies, all
   * entries up to that index. The first voters apply only if the members have never changed.
   */
  static Configuration configurationAt(long index, Disk disk, NodeSettings config, KeptLog log)
      throws IOException {
    Configuration configuration = Configuration.of(config.voters());
    KeptLogReader reader = new KeptLogReader(disk, config.identity(), log);
    try {
      for (long next = 1; next <= index; ) {
        for (Entry entry : reader.read(next, index, PAGE_ENTRIES, PAGE_BYTES)) {
          if (entry.kind() == EntryKind.CONFIGURATION) {
            configuration = ConfigurationCodec.decode(entry.data());
          }
          next++;
        }
      }
    } finally {
      reader.close();
    }
    return configuration;
  }

  private static StoredState readCompacted(
      World world, StorageIdentity identity, FoundSnapshot found, Set<PlantedBug> bugs)
      throws IOException {
    SnapshotStore.Stored snapshot = found.intact();
    SnapshotMeta meta = snapshot == null ? null : snapshot.meta();
    RecoveredLog log = Recovery.read(world.disk(), identity, meta == null ? 0 : meta.index());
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
