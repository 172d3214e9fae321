package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One random run with disk faults. In each round, some disks fill up or fail under load, nodes may
 * restart on those disks, all nodes may be killed, and finally the disks are repaired.
 *
 * <ul>
 *   <li>Availability: while the fault lasts, every running node serves reads of every shard. It
 *       also serves writes if {@code min-copies} nodes have a healthy disk.
 *   <li>Durability: with {@code appendfsync always}, no acknowledged write is lost. The other fsync
 *       policies may lose writes from around the start of a fault or a crash. With snapshots only,
 *       a crash may lose any earlier write.
 *   <li>After the repair, every replica returns to its planned place and equals its primary.
 * </ul>
 */
final class DiskRun {

  /** The time within which a node notices a disk fault. A snapshot is due every two seconds. */
  private static final int DETECTION_MS = 3500;

  private static final int MAX_RECOVERY_MS = 30_000;

  /** Longer than a failover waits for an absent node if a complete replica is present. */
  private static final int LATE_MS = 7000;

  private enum Fault {
    FULL,
    ALMOST_FULL,
    WRITE_ERRORS,
    FSYNC_ERRORS;

    boolean isFailure() {
      return this == WRITE_ERRORS || this == FSYNC_ERRORS;
    }
  }

  private final Simulation simulation;
  private final Randomness random;
  private final SimulatedCluster cluster;
  private final List<String> nodes;
  private final WriteLedger ledger;

  DiskRun(Simulation simulation) {
    this.simulation = simulation;
    random = simulation.randomness();
    cluster = new SimulatedCluster(simulation, shape(random), oneIn(4) ? 4 : 3);
    cluster.allowsDiskFailures = true;
    nodes = List.copyOf(cluster.running.keySet());
    ledger = new WriteLedger(cluster);
  }

  private static SimulatedCluster.Shape shape(Randomness random) {
    List<SavePoint> often = List.of(new SavePoint(2, 1));
    Durability durability =
        switch (random.nextInt(8)) {
          case 0 -> new Durability(true, SyncPolicy.EVERYSEC, List.of());
          case 1 -> new Durability(true, SyncPolicy.NO, List.of());
          case 2 -> new Durability(false, SyncPolicy.EVERYSEC, often);
          case 3 -> new Durability(true, SyncPolicy.ALWAYS, often);
          default -> SimulatedCluster.Shape.FSYNC_ALWAYS;
        };
    int minCopies = random.nextInt(4) == 0 ? 2 : 1;
    long backlogBytes = random.nextInt(2) == 0 ? 1024 : 1 << 20;
    ClusterRules rules = new ClusterRules(minCopies, 1000, 1 << 20, backlogBytes, Set.of());
    int copies = random.nextInt(4) == 0 ? 3 : 2;
    return new SimulatedCluster.Shape(random.nextInt(2) == 0 ? 1 : 4, copies, false, 0, rules)
        .with(durability)
        .withDatabases(2);
  }

  void run() {
    repairDisks();
    for (int rounds = 1 + random.nextInt(2); rounds > 0; rounds--) {
      pass(500 + random.nextInt(1000));
      round();
      repairDisks();
      pass(500); // A node whose disk has just failed exits meanwhile.
      nodes.forEach(this::startIfStopped);
      cluster.settle();
    }
    checkAvailability(true);
    ledger.check();
  }

  private void round() {
    Fault fault = oneIn(2) ? Fault.FULL : Fault.values()[random.nextInt(Fault.values().length)];
    List<String> victims = new ArrayList<>(nodes);
    int count = fault.isFailure() || oneIn(2) ? 1 : 1 + random.nextInt(nodes.size());
    while (victims.size() > count) {
      victims.remove(random.nextInt(victims.size()));
    }
    boolean hasAllVoters = victims.containsAll(nodes.subList(0, SimulatedCluster.VOTERS));
    boolean isSharedDisk = victims.equals(nodes) && cluster.shape.logs();
    boolean fillsTable = fault == Fault.FULL && (!hasAllVoters || isSharedDisk) && oneIn(2);
    boolean isTableFrozen = fillsTable && hasAllVoters;
    for (String victim : victims) {
      pass(isTableFrozen ? 0 : random.nextInt(oneIn(2) ? 10 : 2000));
      inject(fault, victim, fillsTable);
    }
    if (oneIn(3)) {
      pass(random.nextInt(2500));
    } else {
      if (!fault.isFailure() && !isTableFrozen && oneIn(2)) {
        disturb(any(oneIn(2) ? victims : nodes));
      }
      pass(DETECTION_MS + random.nextInt(2000));
      checkAvailability(nodes.size() - count >= cluster.shape.rules().minCopies());
    }
    if (!oneIn(3)) {
      outage(fault.isFailure() || isTableFrozen || oneIn(2));
    }
  }

  private void inject(Fault fault, String name, boolean fillsTable) {
    cluster.note(fault + " disk of " + name + (fillsTable ? ", and of its table" : ""));
    DiskSettings settings = cluster.disk(name).settings();
    switch (fault) {
      case FULL -> cluster.fillDisk(name, oneIn(2) ? 0 : random.nextInt(400));
      case ALMOST_FULL -> cluster.fillDisk(name, 30 << 20);
      case WRITE_ERRORS -> cluster.disk(name).settings(settings.withFailures(1, 0));
      case FSYNC_ERRORS -> cluster.disk(name).settings(settings.withFailures(0, 1));
    }
    if (fillsTable) {
      cluster.table.full.add(name);
    }
    if (oneIn(4)) {
      cluster.connect(name).ask("BGSAVE", _ -> {});
    }
    if (!syncsAlways()) {
      cluster.invariants.mayHaveLostWrites(name);
      ledger.excuse(cluster.nowMs() - 1500, cluster.nowMs() + DETECTION_MS);
    }
  }

  /** Restarts or pauses a node while the cluster reacts to the fault. */
  private void disturb(String name) {
    pass(random.nextInt(2500));
    if (oneIn(3)) {
      cluster.note("pause of " + name);
      cluster.table.away.add(name);
      simulation.pause(SimulatedCluster.id(name));
      pass(random.nextInt(2500));
      cluster.table.away.remove(name);
      simulation.resume(SimulatedCluster.id(name));
    } else {
      crash(name);
      pass(random.nextInt(1500));
      startIfStopped(name);
    }
    if (!syncsAlways()) {
      // Until now, the node may not have used the last bytes of its disk.
      ledger.excuse(cluster.nowMs() - 2500, cluster.nowMs() + DETECTION_MS);
    }
  }

  /** Kills all nodes. One node, often a primary, returns later than a failover waits for it. */
  private void outage(boolean repairsFirst) {
    String late = oneIn(2) ? cluster.table.now.row(0).primary().node() : any(nodes);
    nodes.forEach(this::crash);
    if (repairsFirst) {
      repairDisks();
    }
    nodes.stream().filter(name -> !name.equals(late)).forEach(this::startIfStopped);
    pass(oneIn(4) ? 0 : LATE_MS);
    startIfStopped(late);
    checkAvailability(repairsFirst);
  }

  private void crash(String name) {
    if (!syncsAlways()) {
      cluster.invariants.mayHaveLostWrites(name);
      ledger.excuse(cluster.shape.logs() ? cluster.nowMs() - 500 : 0, cluster.nowMs());
    }
    if (syncsAlways() && oneIn(2)) {
      cluster.powerLoss(name);
    } else {
      cluster.kill(name);
    }
  }

  private void startIfStopped(String name) {
    if (!cluster.running.containsKey(name)) {
      cluster.start(name, random.nextInt(300));
    }
  }

  private void repairDisks() {
    cluster.note("all disks are healthy");
    cluster.table.full.clear();
    for (String name : nodes) {
      cluster.disk(name).settings(DiskSettings.HEALTHY.slower(oneIn(3) ? 100 : 1));
    }
  }

  /** The availability checker. */
  private void checkAvailability(boolean expectsWrites) {
    long deadlineMs = cluster.nowMs() + MAX_RECOVERY_MS;
    for (String name : nodes) {
      for (int shard = 0; shard < cluster.shape.shards(); shard++) {
        awaitSuccess(name, "GET " + keyOf(shard), deadlineMs);
        if (expectsWrites) {
          awaitSuccess(name, "SET " + keyOf(shard) + " x PX 1000", deadlineMs);
        }
      }
    }
  }

  private void awaitSuccess(String name, String request, long deadlineMs) {
    while (cluster.running.containsKey(name)) {
      SimulatedClient client = cluster.connect(name);
      String reply = cluster.ask(client, request);
      client.close();
      if (!reply.startsWith("-")) {
        return;
      }
      if (cluster.nowMs() > deadlineMs) {
        throw new AssertionError("availability: " + request + " on " + name + " gets " + reply);
      }
      pass(300);
    }
  }

  private String keyOf(int shard) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "probe" + number)
        .filter(key -> cluster.shard(key) == shard)
        .findFirst()
        .orElseThrow();
  }

  private boolean syncsAlways() {
    return cluster.shape.durability().sync() == SyncPolicy.ALWAYS;
  }

  private String any(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private void pass(long ms) {
    simulation.run(Duration.ofMillis(ms));
  }
}
