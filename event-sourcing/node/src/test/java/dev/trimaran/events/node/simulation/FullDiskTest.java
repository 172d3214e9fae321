package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.simulation.DiskSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's disk fills up at various points in its writes. */
class FullDiskTest {

  private static final String STREAM = "orders-1";

  private final EventCluster cluster = EventCluster.started(1);

  private void aWhile() {
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(cluster.simulation.failures().all()).isEmpty();
  }

  /**
   * Depending on the size, the disk fills up during a checkpoint, a log or index write, or a
   * scavenge. The node keeps running, can restart, and catches up when space is free.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 2_000, 4_000, 6_000, 8_000, 66_000, 70_000, 140_000, 200_000, 270_000})
  @Tag("slow")
  void aNodeWithAFullDiskServesReadsRestartsAndCatchesUpLater(int room) {
    cluster.write(STREAM, 0, 100);
    cluster.write(EventCluster.metadata(STREAM, 0, "{\"$maxCount\":90}"));
    NodeId full = cluster.follower();
    long used =
        cluster.simulation.disk(full).paths().stream()
            .mapToLong(path -> cluster.simulation.disk(full).size(path))
            .sum();
    cluster.simulation.disk(full).settings(DiskSettings.HEALTHY.withCapacity(used + room));
    cluster.write(STREAM, 100, 300);
    Scavenging.Run run = cluster.scavenge();
    aWhile();
    for (int life = 0; life < 3; life++) {
      assertThat(cluster.node(full).raft().stopped()).isNotDone();
      assertThat(EventCluster.positions(cluster.node(full), STREAM))
          .hasSizeGreaterThanOrEqualTo(90);
      cluster.crash(full);
      cluster.start(full);
      aWhile();
    }
    cluster.simulation.disk(full).settings(DiskSettings.HEALTHY);
    aWhile();
    assertThat(cluster.node(full).raft().stopped()).isNotDone();
    cluster.write("other-1", 0, 70);
    cluster.awaitScavenged(run);
    List<Long> last = LongStream.range(211, 301).boxed().toList();
    assertThat(EventCluster.positions(cluster.node(full), STREAM)).isEqualTo(last);
  }
}
