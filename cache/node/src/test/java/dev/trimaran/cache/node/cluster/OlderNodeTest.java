package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.model.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node receives the gossip of an earlier release. */
final class OlderNodeTest {

  /** A ping with the metadata of release 0.7.0: four numbers. The metadata's version is 127. */
  private static final byte[] OLDER_PING = {1, 0, 1, 1, 127, 4, 0, 0, 0, 0, 0};

  /** The same ping from release 0.8.0, which appends a flag. */
  private static final byte[] LAST_RELEASE_PING = {1, 0, 1, 1, 126, 5, 0, 0, 0, 0, 1, 0};

  private final Scenario scenario = new Scenario(1);
  private final SimulatedCluster cluster = scenario.cluster;
  private final List<String> refused = new ArrayList<>();

  /** Starts n4, which is not a voter. */
  private void join() {
    cluster.start("n4", 0);
    cluster.await("n4 serves", () -> cluster.cache("n4").isServing());
    scenario.run(1000);
    cluster
        .running
        .keySet()
        .forEach(name -> cluster.afterRefusal.put(name, () -> refused.add(name)));
  }

  private void send(String from, String to, byte[] gossip) {
    SimulatedCache sender = cluster.cache(from);
    int run = cluster.cache(to).node.peers().self().run();
    sender.run(() -> requireNonNull(sender.node.peers().of(run)).send(new Message.Gossip(gossip)));
    scenario.run(1000);
  }

  @Test
  void aJoiningNodeStopsBesideAnOlderReleaseButNotBesideTheLastRelease() {
    join();
    send("n1", "n4", LAST_RELEASE_PING);
    assertThat(refused).isEmpty();
    send("n1", "n4", OLDER_PING);
    assertThat(refused).containsExactly("n4");
  }

  @Test
  void anOlderNodeThatComesLaterOnlyCausesAWarning() {
    join();
    send("n4", "n1", OLDER_PING);
    scenario.run(30_000);
    send("n2", "n4", OLDER_PING);

    assertThat(refused).isEmpty();
    assertThat(cluster.warnings())
        .anyMatch(line -> line.contains("node n4 runs"))
        .anyMatch(line -> line.contains("node n2 runs"));
  }

  @Test
  void aClusterWithANodeOfTheLastReleaseIsNotSharded() {
    scenario.run(4000);
    send("n2", "n1", new byte[] {1, 0, 1, 1, 126, 5, 0, 0, 0, 100, 1, 0});

    assertThat(scenario.ask(scenario.at("n1"), "RING SHARD FORCE"))
        .contains("n2 runs release 0.8.0");
    assertThat(cluster.table.now.rows()).hasSize(1);
  }
}
