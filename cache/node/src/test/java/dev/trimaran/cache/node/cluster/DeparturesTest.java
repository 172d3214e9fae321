package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.failover.Departures;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Voters leave the table when they leave its Raft group, and after the loss of a majority. */
@SuppressWarnings("NullAway.Init") // each test calls startWithOneKey first
final class DeparturesTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private Scenario scenario;
  private SimulatedCluster cluster;

  private String startWithOneKey(int replicas) {
    scenario = new Scenario(new SimulatedCluster.Shape(1, replicas, true, 0, ClusterRules.DEFAULT));
    cluster = scenario.cluster;
    assertThat(scenario.ask(scenario.at("n1"), "ACL SETUSER app on >secret", "SET k v"))
        .isEqualTo("OK");
    scenario.run(500);
    return scenario.primary("k");
  }

  /** Acts as the leader of the table's group for a while, and returns a node that stays. */
  private String remove(String name) {
    Set<String> staying = new HashSet<>(NODES);
    staying.remove(name);
    String other = staying.stream().sorted().findFirst().orElseThrow();
    for (int round = 0; round < 50; round++) {
      TableCommand command = Departures.next(cluster.table.now, staying);
      if (command != null) {
        cluster.table.propose(other, TableCodec.encode(command));
      }
      scenario.run(100);
    }
    return other;
  }

  @Test
  void theOnlyReplicaMovesBeforeItsNodeIsForgotten() {
    String primary = startWithOneKey(1);

    String other = remove(primary);

    assertThat(Departures.waitsFor(cluster.table.now, primary)).isNull();
    assertThat(cluster.table.now.nodes()).hasSize(2).doesNotContainKey(primary);
    assertThat(scenario.ask(scenario.at(other), "GET k")).isEqualTo("v");
  }

  @Test
  void aDeadNodeWithTheOnlyReplicaStaysUntilItIsDeclaredLost() {
    String primary = startWithOneKey(1);
    cluster.kill(primary);

    String other = remove(primary);
    assertThat(Departures.waitsFor(cluster.table.now, primary)).contains("1 shards");

    assertThat(scenario.ask(scenario.at(other), "RING REMOVE " + primary + " LOST"))
        .isEqualTo("OK");
    remove(primary);
    assertThat(cluster.table.now.nodes()).doesNotContainKey(primary);
  }

  @Test
  void theLastNodeThatStoresDataCannotLeave() {
    startWithOneKey(1);
    var table = cluster.table.now;
    for (var next = Departures.next(table, Set.of());
        next != null;
        next = Departures.next(table, Set.of())) {
      table = table.apply(next);
    }

    assertThat(Departures.waitsFor(table, "n3")).contains("another node that stores data");
  }

  @Test
  void aSurvivorWithAnOldTableKeepsItsKeysAndUsersInANewEpoch() {
    startWithOneKey(3);
    var old = cluster.table.now;
    String first = scenario.primary("k");
    cluster.kill(first);
    scenario.run(5_000);
    String survivor = scenario.copy("k");
    assertThat(scenario.ask(scenario.at(survivor), "SET k newer")).isEqualTo("OK");
    int lostEpoch = cluster.row("k").epoch();
    assertThat(lostEpoch).isGreaterThan(old.row(0).epoch());
    NODES.forEach(cluster::kill);

    cluster.table.recover(old, survivor);
    cluster.start(survivor, 0);
    cluster.settle();

    assertThat(cluster.row("k").epoch()).isGreaterThan(lostEpoch + 1);
    assertThat(scenario.ask(scenario.at(survivor), "GET k")).isEqualTo("newer");
    assertThat(scenario.ask(scenario.at(survivor), "AUTH app secret")).isEqualTo("OK");
  }
}
