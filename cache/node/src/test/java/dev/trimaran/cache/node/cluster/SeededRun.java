package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** One random run of a cluster. The seed determines its kind, configuration, load and faults. */
final class SeededRun {

  enum Kind {
    /** Short faults of every kind, which overlap. */
    FAULTS,
    /** Like {@link #FAULTS}, but all nodes fail together, and some return late or without files. */
    OUTAGE,
    /** Like {@link #FAULTS}, with values that are too large to send in one piece. */
    LARGE_VALUES,
    /** Restarts of a cluster whose memory is almost full. See {@link Maintenance}. */
    MAINTENANCE;

    /** Returns the kind of a seed. Half of the seeds are of the cheapest kind. */
    static Kind of(long seed) {
      return switch (Math.floorMod(seed, 8)) {
        case 1, 5 -> OUTAGE;
        case 3 -> LARGE_VALUES;
        case 7 -> MAINTENANCE;
        default -> FAULTS;
      };
    }
  }

  private static final int CLIENTS = 6;

  private SeededRun() {}

  /** Runs the seed of {@code simulation}, and throws if an invariant is violated. */
  static void run(Simulation simulation, Set<ClusterBug> bugs) {
    Randomness random = simulation.randomness();
    Kind kind = Kind.of(simulation.seed());
    SimulatedCluster.Shape shape = shape(random, kind).with(bugs);
    if (kind == Kind.MAINTENANCE) {
      new Maintenance(simulation, shape).run();
      return;
    }
    SimulatedCluster cluster = new SimulatedCluster(simulation, shape, 3 + random.nextInt(2));
    LargeValues large = kind == Kind.LARGE_VALUES ? new LargeValues(cluster) : null;
    Workload workload = underFaults(cluster, kind, random.nextInt(4) == 0 ? "ALL" : "QUORUM");
    workload.check(cluster.connect("n1"));
    assertThat(workload.acknowledged()).isPositive();
    if (large != null) {
      large.check(cluster.connect("n1"));
    }
  }

  private static SimulatedCluster.Shape shape(Randomness random, Kind kind) {
    // Large values need a fast resync. They also need a small backlog, because a replica that
    // catches up receives the whole backlog at once.
    boolean hasMuchData = kind == Kind.LARGE_VALUES || kind == Kind.MAINTENANCE;
    ClusterRules rules =
        new ClusterRules(
            kind != Kind.MAINTENANCE && random.nextInt(5) == 0 ? 2 : 1,
            1000,
            20_000L << 4 * (hasMuchData ? 2 : random.nextInt(3)),
            4096L << 5 * random.nextInt(hasMuchData ? 2 : 3),
            Set.of());
    Durability durability =
        switch (random.nextInt(kind == Kind.OUTAGE ? 6 : 8)) {
          case 0, 1, 2, 3 -> SimulatedCluster.Shape.FSYNC_ALWAYS;
          case 4 -> new Durability(true, SyncPolicy.EVERYSEC, List.of());
          case 5 -> new Durability(false, SyncPolicy.EVERYSEC, List.of(new SavePoint(2, 1)));
          default -> Durability.NONE;
        };
    int copies = random.nextInt(kind == Kind.OUTAGE ? 4 : 2) == 0 ? 3 : 2;
    return new SimulatedCluster.Shape(1 << 2 * random.nextInt(3), copies, false, 0, rules)
        .with(durability)
        .withDatabases(2);
  }

  /** Runs clients and faults for some seconds, and then lets the cluster recover. */
  static Workload underFaults(SimulatedCluster cluster, Kind kind, String writeLevel) {
    Randomness random = cluster.simulation.randomness();
    Workload workload = new Workload(cluster, writeLevel, CLIENTS);
    cluster.simulation.run(Duration.ofMillis(300));
    Faults faults = new Faults(cluster);
    int seconds = random.nextInt(8) == 0 ? 15 : 3 + random.nextInt(4);
    int outageSecond = kind == Kind.OUTAGE ? random.nextInt(seconds - 1) : -1;
    for (int second = 0; second < seconds; second++) {
      if (second == outageSecond) {
        cluster.simulation.faults().inject(faults::outage);
      }
      cluster.simulation.run(Duration.ofSeconds(1));
      cluster.checkReplicas();
    }
    faults.end();
    // Faults can keep the cluster down for the whole run. It must then accept writes afterwards.
    if (workload.acknowledged() == 0) {
      cluster.simulation.runUntil(() -> workload.acknowledged() > 0, Duration.ofSeconds(60));
    }
    workload.stop();
    cluster.settle();
    workload.awaitReplies();
    return workload;
  }
}
