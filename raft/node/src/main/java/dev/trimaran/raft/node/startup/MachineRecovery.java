package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.apply.ReplicatedState;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.ReplayNeededException;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.snapshot.SnapshotStore;
import dev.trimaran.raft.node.wal.KeptLog;
import dev.trimaran.raft.node.wal.KeptLogReader;
import java.io.IOException;
import java.util.List;

/** Restores the state machine from the latest snapshot when a node starts. */
public final class MachineRecovery {

  private static final int BATCH_ENTRIES = 1000;
  private static final int BATCH_BYTES = 4 << 20;

  /**
   * A restored state machine.
   *
   * @param replayed whether the log was replayed because the snapshot was unusable
   */
  public record Recovered(ReplicatedState state, boolean replayed) {}

  private MachineRecovery() {}

  /**
   * Restores the state machine from the snapshot. If the snapshot is unusable and the log is never
   * compacted, replays the log up to the snapshot's index instead.
   */
  public static Recovered machine(
      StoredState stored, NodeSettings config, Disk disk, Machine machine) throws IOException {
    Configuration initial = Configuration.of(config.voters());
    ReplicatedState restored = new ReplicatedState(machine, initial);
    SnapshotStore.Stored snapshot = stored.snapshot();
    if (snapshot == null) {
      return new Recovered(restored, false);
    }
    try {
      if (!stored.intact()) {
        throw new ReplayNeededException("it has no readable snapshot");
      }
      restored.restore(disk, snapshot.path(), config.identity());
      return new Recovered(restored, false);
    } catch (DamagedFileException e) {
      throw Remedy.addInstructions(e, config, disk);
    } catch (ReplayNeededException e) {
      KeptLog kept = stored.log().kept();
      if (kept == null) {
        throw e;
      }
      config
          .logger()
          .warn(
              "this node applies its log from the first entry to entry {}, because {}",
              snapshot.meta().index(),
              e.getMessage());
      ReplicatedState fresh = new ReplicatedState(machine, initial);
      KeptLogReader reader = new KeptLogReader(disk, config.identity(), kept);
      try {
        replay(fresh, snapshot.meta(), reader);
      } catch (DamagedFileException damage) {
        throw Remedy.addInstructions(damage, config, disk);
      } finally {
        reader.close();
      }
      return new Recovered(fresh, true);
    }
  }

  private static void replay(ReplicatedState machine, SnapshotMeta until, KeptLogReader reader)
      throws IOException {
    while (machine.index() < until.index()) {
      List<Entry> entries =
          reader.read(machine.index() + 1, until.index(), BATCH_ENTRIES, BATCH_BYTES);
      entries.forEach(machine::apply);
      machine.batchApplied();
    }
  }
}
