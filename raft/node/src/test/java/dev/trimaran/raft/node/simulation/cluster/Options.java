package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.LinkSettings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parameters of one run. They are derived from the seed, and printed if the run fails.
 *
 * @param nodes number of voters
 * @param faults faults that the nemesis may inject
 * @param link behavior of links without a fault
 * @param disk behavior of disks without a fault
 * @param meanGap mean time between faults
 * @param clients number of client processes
 * @param keys number of keys that the clients use
 * @param think maximum pause of a client between operations
 * @param snapshotEvery number of entries between snapshots
 * @param snapshotChunk size in bytes of the chunks in which snapshots are written and sent
 * @param safety duration of the fault injection phase
 * @param bugs planted bugs that are enabled
 */
public record Options(
    int nodes,
    Set<Fault> faults,
    LinkSettings link,
    DiskSettings disk,
    Duration meanGap,
    int clients,
    int keys,
    Duration think,
    int snapshotEvery,
    int snapshotChunk,
    Duration safety,
    Set<PlantedBug> bugs) {

  /** Returns the options for a cluster without faults. */
  public static Options calm(int nodes) {
    return new Options(
        nodes,
        Set.of(),
        LinkSettings.CALM,
        DiskSettings.HEALTHY,
        Duration.ofSeconds(1),
        4,
        2,
        Duration.ofMillis(100),
        1_000_000,
        4096,
        Duration.ofSeconds(10),
        Set.of());
  }

  /** Swarm testing: enables each fault with probability 1/3, so seeds test different mixes. */
  public static Options draw(Randomness random, int nodes, Duration safety) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (Fault fault : Fault.values()) {
      if (random.nextInt(3) == 0) {
        faults.add(fault);
      }
    }
    if (faults.isEmpty()) {
      faults.add(Fault.values()[random.nextInt(Fault.values().length)]);
    }
    LinkSettings link =
        LinkSettings.CALM
            .withLoss(random.nextInt(2) * random.nextDouble() * 0.05)
            .withDuplication(random.nextInt(2) * random.nextDouble() * 0.1)
            .withReordering(random.nextInt(2) * random.nextDouble() * 0.5)
            .withDelay(100_000, 500_000 + random.nextInt(2) * random.nextInt(30_000_000));
    DiskSettings disk =
        DiskSettings.HEALTHY
            .withSurvival(random.nextInt(2) * random.nextDouble())
            .slower(1 + random.nextInt(2) * random.nextInt(20));
    return new Options(
        nodes,
        faults,
        link,
        disk,
        Duration.ofMillis(300 + random.nextInt(1200)),
        2 + random.nextInt(5),
        1 + random.nextInt(3),
        Duration.ofMillis(20 + random.nextInt(180)),
        random.nextInt(2) == 0 ? 10 + random.nextInt(40) : 1_000_000,
        32 + random.nextInt(200),
        safety,
        Set.of());
  }

  /** Returns a copy with the given number of nodes. */
  public Options withNodes(int count) {
    return new Options(
        count,
        faults,
        link,
        disk,
        meanGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }

  /** Returns a copy with the given faults. */
  public Options with(Set<Fault> newFaults) {
    return new Options(
        nodes,
        newFaults,
        link,
        disk,
        meanGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }

  /** Returns a copy with the given link settings. */
  public Options with(LinkSettings newLink) {
    return new Options(
        nodes,
        faults,
        newLink,
        disk,
        meanGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }

  /** Returns a copy with the given disk settings. */
  public Options with(DiskSettings newDisk) {
    return new Options(
        nodes,
        faults,
        link,
        newDisk,
        meanGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }

  /** Returns a copy with the given planted bug. */
  public Options with(PlantedBug bug) {
    return new Options(
        nodes,
        faults,
        link,
        disk,
        meanGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        Set.of(bug));
  }

  /** Returns a copy that takes a snapshot after every {@code entries} entries. */
  public Options withSnapshots(int entries, int chunkBytes) {
    return new Options(
        nodes,
        faults,
        link,
        disk,
        meanGap,
        clients,
        keys,
        think,
        entries,
        chunkBytes,
        safety,
        bugs);
  }

  /** Returns a copy with the given client workload. */
  public Options withClients(int newClients, int newKeys, Duration newThink) {
    return new Options(
        nodes,
        faults,
        link,
        disk,
        meanGap,
        newClients,
        newKeys,
        newThink,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }

  /** Returns a copy with the given mean time between faults. */
  public Options withGap(Duration newGap) {
    return new Options(
        nodes,
        faults,
        link,
        disk,
        newGap,
        clients,
        keys,
        think,
        snapshotEvery,
        snapshotChunk,
        safety,
        bugs);
  }
}
