package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.node.model.Scavenging;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Idle nodes perform no disk I/O. */
class IdleDiskTest {

  /** Long enough for the scavengers to check for full segments more than a hundred times. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private final EventCluster cluster = EventCluster.started(1);

  private List<Long> operations() {
    return EventCluster.IDS.stream().map(id -> cluster.simulation.disk(id).operations()).toList();
  }

  private void nothingIsAskedOfTheDisks() {
    cluster.simulation.run(LONG); // finishes pending writes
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

  /** The nodes wait until the segment with the scavenge point is full. */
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
