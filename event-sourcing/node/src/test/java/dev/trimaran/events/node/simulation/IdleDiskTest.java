package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.node.model.Scavenging;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that nobody asks anything leave their disks alone. */
class IdleDiskTest {

  /** In which the scavengers look for full segments more than a hundred times. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private final EventCluster cluster = EventCluster.started(1);

  private List<Long> operations() {
    return EventCluster.IDS.stream().map(id -> cluster.simulation.disk(id).operations()).toList();
  }

  private void nothingIsAskedOfTheDisks() {
    cluster.simulation.run(LONG); // what the last writes left to do
    List<Long> before = operations();
    assertThat(before).allMatch(count -> count > 0);
    cluster.simulation.run(LONG);
    assertThat(operations()).isEqualTo(before);
  }

  @Test
  void anIdleClusterDoesNoDiskIo() {
    cluster.write("orders-1", 0, 100);
    nothingIsAskedOfTheDisks();
  }

  /** The segment with the scavenge's point is not full, so the nodes wait for that. */
  @Test
  void aScavengeWaitingForTheActiveSegmentDoesNoDiskIo() {
    cluster.write("orders-1", 0, 100);
    cluster.write(EventCluster.metadata("orders-1", 0, "{\"$maxCount\":10}"));
    Scavenging.Run run = cluster.scavenge();
    cluster.awaitScavenged(run);
    int shown = EventCluster.positions(cluster.leader(), "orders-1").size();
    assertThat(shown).isGreaterThan(10);
    nothingIsAskedOfTheDisks();

    cluster.write("other-1", 0, 100);
    cluster.await(() ->
        cluster.nodes.values().stream()
            .allMatch(node -> EventCluster.positions(node, "orders-1").size() == 10));
  }
}
