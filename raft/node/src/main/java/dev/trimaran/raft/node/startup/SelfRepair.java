package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.apply.Machine;
import dev.trimaran.raft.node.disk.BlockingDisk;
import dev.trimaran.raft.node.healing.Discard;
import dev.trimaran.raft.node.healing.LastDiscard;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.settings.NodeSettings;
import java.io.IOException;
import java.time.Duration;

/**
 * Loads a node's state at startup, and discards what is damaged if the peers can replace it. The
 * rules, each with the failure that it prevents:
 *
 * <ol>
 *   <li>Discard only if the other voters form a quorum. Otherwise the node could never rejoin.
 *   <li>Discard at most once per hour. Otherwise a failing disk would copy the data in an endless
 *       loop, and nobody would replace the disk.
 *   <li>Make {@code REJOINING} and a new storage ID durable before any file is moved. Otherwise a
 *       crash would leave a shortened log that votes, and a leader without a committed entry could
 *       be elected (Raft paper, section 5.4.1; Alagappan et al., "Protocol-Aware Recovery for
 *       Consensus-Based Storage", FAST 2018, section 2).
 *   <li>Record the time for rule 2 last. Otherwise a crash during the moves would make the
 *       remaining damage look like a second one.
 * </ol>
 *
 * <p>Files of another node or of a later release are not damage, and are never discarded.
 */
public final class SelfRepair {

  /** The minimum time between two discards (rule 2). */
  static final Duration MIN_INTERVAL = Duration.ofHours(1);

  /** The number of times that a kept log is shortened before all of it is discarded. */
  private static final int MAX_CUTS = 8;

  /**
   * The state with which a node starts.
   *
   * @param discarded whether damaged files were discarded during this start
   */
  public record Loaded(StoredState stored, MachineRecovery.Recovered machine, boolean discarded) {}

  private final World world;
  private final Disk disk;
  private final NodeSettings config;

  private SelfRepair(World world, NodeSettings config) {
    this.world = world;
    this.disk = world.disk();
    this.config = config;
  }

  /**
   * Reads the files and restores the state machine. This method blocks.
   *
   * @throws DamagedFileException with instructions for the operator, if the node cannot repair the
   *     damage
   */
  public static Loaded load(World world, NodeSettings config, Machine machine) throws IOException {
    return new SelfRepair(world, config).load(machine);
  }

  private Loaded load(Machine machine) throws IOException {
    for (int cuts = 0; ; cuts++) {
      StoredState stored;
      try {
        stored = StoredState.load(world, config);
      } catch (DamagedFileException damage) {
        discard(damage, cuts);
        continue;
      }
      stored.requireReplaceableTail(world, config);
      MachineRecovery.Recovered recovered;
      try {
        recovered = MachineRecovery.machine(stored, config, world, machine);
      } catch (DamagedFileException damage) {
        discard(damage, cuts);
        continue;
      }
      stored.deleteOlderSnapshots(disk);
      if (cuts > 0) {
        LastDiscard.write(disk, world.clock().currentTimeMillis()); // Rule 4
      }
      return new Loaded(stored, recovered, cuts > 0);
    }
  }

  private void discard(DamagedFileException damage, int earlierCuts) throws IOException {
    boolean movesFirst = config.bugs().contains(PlantedBug.FILES_MOVED_BEFORE_REJOINING);
    if (earlierCuts > MAX_CUTS) {
      throw damage.on(disk);
    }
    Remedy remedy = Remedy.find(disk, config);
    if (earlierCuts == 0) {
      requirePermission(remedy, damage);
      if (!movesFirst) {
        markRejoining(remedy); // Rule 3
      }
    }
    Discard discard = new Discard(disk);
    boolean keepsPrefix = config.retention() == Retention.KEEP && earlierCuts < MAX_CUTS;
    long lastIndex = keepsPrefix ? discard.allAfter(damage) : discard.everything();
    if (movesFirst) {
      markRejoining(remedy);
    }
    config
        .logger()
        .warn(
            "{} This node repairs itself: it has moved {} to {}, and will not vote until it has"
                + " copied the data from the other nodes",
            damage.on(disk).withRemedy("").getMessage(),
            lastIndex == 0
                ? "the group's log and snapshots"
                : "the log and checkpoints after entry " + lastIndex,
            disk.describe(Discard.DIRECTORY));
  }

  private void requirePermission(Remedy remedy, DamagedFileException damage) throws IOException {
    if (!remedy.canRejoin()) { // Rule 1
      throw remedy.addInstructions(damage);
    }
    Long lastMs = LastDiscard.read(disk);
    // The absolute value keeps a clock that was set back from blocking repairs indefinitely.
    Duration since =
        lastMs == null
            ? MIN_INTERVAL
            : Duration.ofMillis(world.clock().currentTimeMillis() - lastMs).abs();
    if (since.compareTo(MIN_INTERVAL) < 0) { // Rule 2
      throw remedy.addRepeatedDamageInstructions(damage, since.toMinutes(), LastDiscard.PATH);
    }
  }

  private void markRejoining(Remedy remedy) throws IOException {
    long storageId = world.randomness().nextLong() | 1;
    new BlockingDisk(disk).save(config.identity(), remedy.rejoining(storageId));
  }
}
