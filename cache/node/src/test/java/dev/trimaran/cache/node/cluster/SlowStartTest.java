package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlowStartTest {

  @Test
  void aFormingClusterDoesNotAdviseDeclaringANodeLost() {
    Simulation simulation = new Simulation(1);
    var shape = new SimulatedCluster.Shape(1, 2, true, 0, ClusterRules.DEFAULT);
    SimulatedCluster cluster = new SimulatedCluster(simulation, shape, 0);
    // The node joins through the table's Raft group, but its bus does not answer.
    List.of("n1", "n2", "n3").forEach(name -> cluster.start(name, 0));
    simulation.network().isolate(SimulatedCluster.id("n3"));
    simulation.run(Duration.ofSeconds(8));
    assertThat(cluster.logLines())
        .anyMatch(line -> line.contains("the cluster is still forming"))
        .noneMatch(line -> line.contains("--lost") || line.contains("only up-to-date"));
  }
}
