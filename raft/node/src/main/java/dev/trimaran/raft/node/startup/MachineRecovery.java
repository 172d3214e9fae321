package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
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
import java.time.Duration;
import java.util.List;

/** Restores the state machine from the latest snapshot when a node starts. */
public final class MachineRecovery {

  /**
   * A restored state machine.
   *
   * @param replayed whether the log was replayed because the snapshot was unusable
   */
  public record Recovered(ReplicatedState state, boolean replayed) {}

  private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(5);

  private MachineRecovery() {}

  /**
   * Restores the state machine from the snapshot. If the snapshot is unusable and the log is never
   * compacted, replays the log up to the snapshot's index instead.
   *
   * @throws DamagedFileException if the log is damaged. The state machine is then still empty.
   */
  static Recovered machine(StoredState stored, NodeSettings config, World world, Machine machine)
      throws IOException {
    Disk disk = world.disk();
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
      throw damagedWhileLoading(e, disk);
    } catch (ReplayNeededException e) {
      KeptLog kept = stored.log().kept();
      if (kept == null) {
        throw e;
      }
      if (stored.intact()) {
        // Verify the log first: after a partial replay, the state machine could not start over.
        var _ = StoredState.configurationAt(snapshot.meta().index(), disk, config, kept);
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
        replay(fresh, snapshot.meta(), reader, world);
      } catch (DamagedFileException damage) {
        throw damagedWhileLoading(damage, disk);
      } finally {
        reader.close();
      }
      return new Recovered(fresh, true);
    }
  }

  private static IOException damagedWhileLoading(DamagedFileException damage, Disk disk) {
    return new IOException(
        damage.on(disk).withRemedy("").getMessage()
            + " The file was intact a moment ago, so check the disk, then start the node again",
        damage);
  }

  private static void replay(
      ReplicatedState machine, SnapshotMeta until, KeptLogReader reader, World world)
      throws IOException {
    long reportedNanos = world.clock().nanoTime();
    while (machine.index() < until.index()) {
      List<Entry> entries =
          reader.read(
              machine.index() + 1, until.index(), StoredState.PAGE_ENTRIES, StoredState.PAGE_BYTES);
      machine.replay(entries, world.disk(), () -> false);
      if (world.clock().nanoTime() - reportedNanos >= PROGRESS_PERIOD.toNanos()) {
        reportedNanos = world.clock().nanoTime();
        reader.logger().info("replayed {} of {} entries", machine.index(), until.index());
      }
    }
  }
}
