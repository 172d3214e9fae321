package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.simulation.DiskFaults;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster node with damaged files starts empty, but only if other nodes have its keys. */
@Tag("slow")
final class DamagedReplicaTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final Scenario scenario =
      new Scenario(new SimulatedCluster.Shape(1, 2, true, 0, ClusterRules.DEFAULT));
  private final SimulatedCluster cluster = scenario.cluster;
  private final String primary = scenario.primary("k");
  private final String replica = scenario.copy("k");
  private final String other = scenario.other("k");

  private String ask(String node, String request) {
    return scenario.ask(scenario.at(node), request);
  }

  private void write() {
    assertThat(ask(primary, "SET k old")).isEqualTo("OK");
    assertThat(ask(primary, "SAVE")).isEqualTo("OK");
    for (int i = 0; i < 10; i++) {
      assertThat(ask(primary, "SET k v" + i)).isEqualTo("OK");
    }
    scenario.run(500);
  }

  private void flip(String node, String suffix, int bit) {
    cluster.expectsDamage = true;
    DiskFaults disk = cluster.disk(node);
    String path = disk.paths().stream().filter(name -> name.endsWith(suffix)).toList().getLast();
    disk.flipBit(path, disk.size(path) / 2, bit);
  }

  private List<String> discarded(String node) {
    return cluster.disk(node).paths().stream().filter(p -> p.startsWith("damaged/")).toList();
  }

  @ParameterizedTest
  @CsvSource({
    ".log, 0, false",
    ".log, 0, true",
    ".snapshot, 0, false",
    "cluster.id, 0, false",
    "cluster.id, 1, true",
    "cluster.id, 7, false"
  })
  void oneDamagedNodeIsResynced(String suffix, int bit, boolean allRestart) {
    write();
    List<String> down = allRestart ? NODES : List.of(primary);
    down.forEach(cluster::kill);
    byte[] id = cluster.disk(primary).copy().get("cluster.id");
    flip(primary, suffix, bit);
    down.forEach(node -> cluster.start(node, 0));
    cluster.settle();
    assertThat(ask(primary, "GET k")).isEqualTo("v9");
    assertThat(cluster.row("k").inSync()).anyMatch(member -> member.node().equals(primary));
    assertThat(discarded(primary)).isEmpty();
    assertThat(cluster.disk(primary).copy().get("cluster.id")).isEqualTo(id);
    cluster.checkReplicas();
  }

  @Test
  void keysWhoseReplicasAreAllDamagedStayUnavailable() {
    write();
    NODES.forEach(cluster::kill);
    Set.of(primary, replica).forEach(node -> flip(node, ".log", 0));
    NODES.forEach(node -> cluster.start(node, 0));
    scenario.run(5_000);
    cluster.kill(primary);
    cluster.start(primary, 0);
    scenario.run(70_000);
    assertThat(ask(other, "GET k")).startsWith("-CLUSTERDOWN");
    assertThat(ask(primary, "GET k")).startsWith("-");
    assertThat(discarded(primary)).isNotEmpty();
    assertThat(discarded(replica)).isNotEmpty();
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("will not be deleted"));
  }
}
