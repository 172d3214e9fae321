package dev.trimaran.raft.node.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class PreallocatedSegmentsTest {

  private static final NodeId NODE = new NodeId(1);
  private static final int SEGMENT_BYTES = 64 << 10;

  @Test
  void aSegmentPreparedRightAfterAFullDiskSurvivesAPowerFailure() throws IOException {
    var simulation = new Simulation(1);
    var segments =
        new PreallocatedSegments(
            simulation.world(NODE).disk(),
            new WalConfig(SEGMENT_BYTES, 16 << 10, 1, 0),
            Runnable::run,
            () -> {},
            Assertions::fail);
    segments.open(3);
    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withCapacity(1000));
    assertThat(simulation.runUntil(segments::blocked, Duration.ofSeconds(1))).isTrue();

    simulation.disk(NODE).settings(DiskSettings.HEALTHY.withSurvival(0));
    segments.retry();
    simulation.run(Duration.ofSeconds(1));
    assertThat(segments.take(3)).isNotNull();

    simulation.crash(NODE);
    assertThat(simulation.disk(NODE).paths()).contains(Layout.path(3));
    assertThat(simulation.disk(NODE).size(Layout.path(3))).isEqualTo(SEGMENT_BYTES);
  }
}
