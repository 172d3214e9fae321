package dev.trimaran.raft.node.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.simulation.cluster.ClusterRun;
import dev.trimaran.raft.node.simulation.cluster.Fault;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.cluster.RealNodes;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/** A planted bug is reported with the few faults that expose it. */
class PlantedBugShrinkingTest {

  /** A seed that finds the bug. If the simulation changes, the search continues from here. */
  private static final long FIRST_SEED = 1;

  private static void run(Simulation simulation) {
    Options options =
        Options.draw(simulation.randomness(), 3, Duration.ofSeconds(3))
            .with(EnumSet.of(Fault.POWER_LOSS, Fault.CLOCK_JUMP, Fault.CLOCK_DRIFT))
            .with(DiskSettings.HEALTHY.slower(20).withSurvival(0))
            .withGap(Duration.ofMillis(300))
            .withClients(1, 1, Duration.ofMillis(30))
            .with(PlantedBug.ACKNOWLEDGE_BEFORE_FSYNC);
    new ClusterRun(simulation, options, RealNodes.FACTORY).run();
  }

  @Test
  void anAcknowledgementBeforeFsyncIsReportedWithFewFaults() {
    assertThatThrownBy(() -> SeedRunner.run(FIRST_SEED, 100, PlantedBugShrinkingTest::run))
        .hasMessageContaining(
            "Replay only these faults: .ci/tests raft/node PlantedBugShrinkingTest#")
        .hasMessageContaining("durable is restored")
        .hasMessageContaining("POWER_LOSS, crash node")
        .hasMessageNotContaining("CLOCK_JUMP")
        .message()
        .containsPattern("Minimal list of faults \\([1-3] of");
  }
}
