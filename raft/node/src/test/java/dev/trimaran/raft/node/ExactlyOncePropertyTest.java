package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Acknowledged commands are applied, and no command is applied twice, despite lost, duplicated and
 * reordered messages, network partitions, crashes and torn writes.
 */
@Tag("slow")
@Tag("seeded")
class ExactlyOncePropertyTest {

  private static final int SEEDS = 30;

  @Test
  void acknowledgedCommandsAreAppliedExactlyOnce() {
    var acknowledged = new AtomicLong();
    int seeds = Seeds.count(SEEDS);
    SeedRunner.run(Seeds.first(), seeds, simulation -> acknowledged.addAndGet(run(simulation)));
    // The faults of a single seed may prevent every write.
    if (seeds >= SEEDS) {
      assertThat(acknowledged).as("acknowledged commands").hasValueGreaterThan(10L * seeds);
    }
  }

  /** Returns the number of acknowledged commands. */
  private static int run(Simulation simulation) {
    long seed = simulation.seed();
    SimulatedCluster cluster = new SimulatedCluster(simulation, seed % 3 == 0 ? 5 : 3);
    Randomness random = cluster.simulation.randomness();
    cluster.snapshots = new SnapshotPolicy(20 + random.nextInt(200), 1 << 20, random.nextInt(50));
    cluster
        .simulation
        .network()
        .settings(
            LinkSettings.CALM
                .withLoss(random.nextInt(5) / 100.0)
                .withDuplication(random.nextInt(10) / 100.0)
                .withReordering(random.nextInt(30) / 100.0));
    cluster.startAll();
    Set<String> acknowledged = new HashSet<>();
    int proposed = 0;
    for (int round = 0; round < 150; round++) {
      List<NodeId> running = List.copyOf(cluster.nodes.keySet());
      for (int i = random.nextInt(8); i > 0 && !running.isEmpty(); i--) {
        String command = "c" + proposed++;
        cluster
            .propose(running.get(random.nextInt(running.size())), command)
            .thenAccept(result -> acknowledged.add(command));
      }
      cluster.simulation.run(
          Duration.ofMillis(simulation.faults().draw(() -> random.nextInt(100))));
      simulation.faults().inject(() -> disturb(cluster, random));
    }
    heal(cluster);
    List<String> applied = cluster.commands(cluster.ids.getFirst());
    assertThat(cluster.simulation.failures().all()).as("seed " + seed).isEmpty();
    assertThat(applied).as("seed " + seed).doesNotHaveDuplicates().containsAll(acknowledged);
    return acknowledged.size();
  }

  private static void disturb(SimulatedCluster cluster, Randomness random) {
    NodeId victim = cluster.ids.get(random.nextInt(cluster.ids.size()));
    switch (random.nextInt(20)) {
      case 0 -> {
        if (cluster.nodes.containsKey(victim)) {
          cluster.crash(victim);
        }
      }
      case 1, 2 -> cluster.ids.forEach(id -> revive(cluster, id));
      case 3 -> cluster.simulation.network().isolate(victim);
      case 4, 5 -> cluster.simulation.network().heal();
      case 6 -> {
        cluster.ids.stream().filter(cluster.nodes::containsKey).forEach(cluster::crash);
        cluster.startAll();
      }
      case 7 ->
          cluster
              .simulation
              .disk(victim)
              .settings(DiskSettings.HEALTHY.slower(1 + random.nextInt(200)));
      default -> {
        // most steps inject no fault
      }
    }
  }

  private static void revive(SimulatedCluster cluster, NodeId id) {
    if (!cluster.nodes.containsKey(id)) {
      cluster.start(id);
    }
  }

  private static void heal(SimulatedCluster cluster) {
    cluster.simulation.network().heal();
    cluster.simulation.network().settings(LinkSettings.CALM);
    cluster.ids.forEach(id -> {
      cluster.simulation.disk(id).settings(DiskSettings.HEALTHY);
      revive(cluster, id);
    });
    cluster.put(cluster.leader(), "end");
    cluster.simulation.run(Duration.ofSeconds(6));
    cluster.awaitSame();
  }
}
