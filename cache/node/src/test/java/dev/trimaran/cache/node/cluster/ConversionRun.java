package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * One random conversion of an unsharded cluster under load. The seed chooses a step, and the nodes
 * that crash at it. Every third run has random faults as well.
 *
 * <p>The request goes directly to the primary. It thereby skips the checks of {@code RING SHARD},
 * which cannot exclude any fault, and it can ask for few shards, which saves time.
 */
final class ConversionRun {
  enum Step {
    /** The primary holds new requests. */
    HOLDING,
    PROPOSED,
    COMMITTED,
    /** One of the in-sync replicas has divided its keys. */
    ONE_DIVIDED,
    ALL_DIVIDED,
    PLANNED,
    /** A node has received its first shard. */
    MOVED,
    /** The former primary has handed over a shard. */
    HANDED_OVER
  }

  enum Victim {
    PRIMARY,
    REPLICA,
    OTHER,
    ALL
  }

  private final Simulation simulation;
  private final Randomness random;
  private final SimulatedCluster cluster;
  private final Slots slots;
  private final Row before;

  private ConversionRun(Simulation simulation, Set<ClusterBug> bugs) {
    this.simulation = simulation;
    random = simulation.randomness();
    Durability durability =
        switch (random.nextInt(6)) {
          case 0, 1, 2 -> SimulatedCluster.Shape.FSYNC_ALWAYS;
          case 3 -> new Durability(true, SyncPolicy.EVERYSEC, List.of());
          case 4 -> new Durability(false, SyncPolicy.EVERYSEC, List.of(new SavePoint(1, 1)));
          default -> Durability.NONE;
        };
    int copies = random.nextInt(4) == 0 ? 3 : 2;
    var shape =
        new SimulatedCluster.Shape(1, copies, false, 0, ClusterRules.DEFAULT)
            .with(durability)
            .withDatabases(2)
            .with(bugs);
    cluster = new SimulatedCluster(simulation, shape, copies + 1);
    slots = new Slots(4 << 2 * random.nextInt(2));
    before = cluster.table.now.row(0);
  }

  static void run(Simulation simulation, Set<ClusterBug> bugs) {
    new ConversionRun(simulation, bugs).run();
  }

  private void run() {
    long seed = simulation.seed();
    Step step = Step.values()[Math.floorMod(seed, Step.values().length)];
    Victim victim =
        Victim.values()[Math.floorMod(seed / Step.values().length, Victim.values().length)];
    Workload workload = new Workload(cluster, "QUORUM", 6);
    simulation.run(Duration.ofMillis(300));
    Faults faults = Math.floorMod(seed, 3) == 0 ? new Faults(cluster) : null;
    simulation.run(Duration.ofMillis(random.nextInt(1200)));
    if (random.nextInt(3) == 0) {
      cluster
          .running
          .values()
          .forEach(
              cache -> new SimulatedClient(cache, Session.Port.CLUSTER).ask("BGSAVE", _ -> {}));
    }
    request();
    boolean isReached =
        simulation.runUntil(() -> hasReached(step), Duration.ofSeconds(faults == null ? 30 : 4));
    assertThat(isReached || faults != null).as("the conversion reaches %s", step).isTrue();
    crash(victim);
    for (int second = 0; second < 3; second++) {
      simulation.run(Duration.ofSeconds(1));
      cluster.checkReplicas();
    }
    if (faults != null) {
      faults.end();
    }
    cluster.await("repeating the request finishes the conversion", this::isCommitted);
    workload.stop();
    cluster.settle();
    workload.awaitReplies();
    workload.check(cluster.connect("n1"));
    assertThat(workload.acknowledged()).isPositive();
    checkFiles(workload);
  }

  /** Repeats the request, as a node and then an operator do. */
  private void request() {
    var request = new Message.Convert(slots, cluster.table.now.lastRun());
    cluster
        .running
        .values()
        .forEach(cache -> cache.run(() -> cache.node.primaries().convert(request)));
    if (!isCommitted()) {
      simulation.at(Duration.ofMillis(200), this::request);
    }
  }

  private boolean isCommitted() {
    return cluster.table.now.shape().slots().isSharded();
  }

  private boolean hasReached(Step step) {
    SimulatedCache host = cluster.running.get(before.primary().node());
    Primary primary = host == null ? null : host.node.primaries().of(0);
    List<Row> rows = cluster.table.now.rows();
    return switch (step) {
      case HOLDING -> isCommitted() || (primary != null && primary.isHandingOver());
      case PROPOSED -> isCommitted() || (primary != null && primary.isClosed());
      case COMMITTED -> isCommitted();
      case ONE_DIVIDED -> before.inSync().stream().anyMatch(this::isDivided);
      case ALL_DIVIDED -> before.inSync().stream().allMatch(this::isDivided);
      case PLANNED -> Set.copyOf(cluster.table.now.plan().value()).size() > 1;
      case MOVED ->
          isCommitted()
              && rows.stream().anyMatch(row -> !before.inSync().containsAll(row.inSync()));
      case HANDED_OVER ->
          isCommitted() && rows.stream().anyMatch(row -> !row.primary().equals(before.primary()));
    };
  }

  private boolean isDivided(Member member) {
    SimulatedCache cache = cluster.running.get(member.node());
    return cache != null && cache.store.shards().slots().isSharded();
  }

  private void crash(Victim victim) {
    boolean losesPower = random.nextInt(2) == 0;
    for (String name : List.copyOf(cluster.running.keySet())) {
      if (victim == Victim.ALL || victim == role(name)) {
        if (losesPower) {
          cluster.powerLoss(name);
        } else {
          cluster.kill(name);
        }
        simulation.at(Duration.ofMillis(random.nextInt(2500)), () -> startIfStopped(name));
      }
    }
  }

  private Victim role(String name) {
    List<String> holders = before.inSync().stream().map(Member::node).toList();
    if (name.equals(before.primary().node())) {
      return Victim.PRIMARY;
    }
    return holders.contains(name) ? Victim.REPLICA : Victim.OTHER;
  }

  /** Every start has the flags of an unsharded cluster. */
  private void startIfStopped(String name) {
    if (!cluster.running.containsKey(name)) {
      cluster.start(name, random.nextInt(2) * random.nextInt(1000));
    }
  }

  /** The logs now have records of both forms. */
  private void checkFiles(Workload workload) {
    if (cluster.shape.durability().equals(SimulatedCluster.Shape.FSYNC_ALWAYS)) {
      List<String> names = List.copyOf(cluster.running.keySet());
      names.forEach(cluster::powerLoss);
      names.forEach(this::startIfStopped);
      cluster.settle();
      workload.check(cluster.connect("n1"));
    }
  }
}
