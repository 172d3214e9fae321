package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.simulation.DiskFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader finds a damaged block in its table. */
class DamagedTableTest {

  @Test
  void theLeaderHandsOverAndServesNothingUntilItHasRebuiltTheTable() throws IOException {
    EventCluster cluster = EventCluster.started(1);
    for (int id = 0; id < 100; id++) {
      cluster.write(EventCluster.event("s-" + id, id, 1));
    }
    EventNode damaged = cluster.leader();
    NodeId id = damaged.raft().view().self();
    DiskFaults disk = cluster.simulation.disk(id);
    cluster.simulation.run(Duration.ofSeconds(2));
    List<String> runs = disk.paths().stream().filter(path -> path.endsWith(".run")).toList();
    for (String path : runs) {
      for (long at = 0; at < disk.size(path); at += 32) {
        disk.flipBit(path, at, 0);
      }
    }
    damaged.index().caches().blocks().clear();

    assertThatThrownBy(() -> damaged.reader().state("s-0"))
        .isInstanceOf(DamagedFileException.class);
    assertThat(damaged.problem()).contains("rebuilding");
    assertThat(damaged.writer().write(EventCluster.event("s-0", 100))).isCompletedExceptionally();

    cluster.await(() -> damaged.problem().isEmpty() && cluster.currentLeader(id) != null);
    cluster.get(damaged.writer().write(EventCluster.event("s-0", 101)));
    assertThat(damaged.reader().state("s-0").revision()).isEqualTo(1);
    assertThat(disk.paths()).doesNotContainAnyElementsOf(runs);
  }
}
