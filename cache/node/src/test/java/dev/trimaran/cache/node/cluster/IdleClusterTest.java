package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.simulation.Trace;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An idle node sleeps between heartbeats, and its timeouts stay precise. All times are virtual. */
final class IdleClusterTest {
  @Test
  void sleepsDespiteDistantTtlsAndWaitingClients() {
    var story = new Scenario(1);
    story.ask(story.at("n1"), "SET k value EX 1000");
    story.begin(story.at(story.other("k")), "BLPOP list 0");
    story.begin(story.at("n2"), "SUBSCRIBE channel");
    story.run(8000);
    for (SimulatedCache cache : story.cluster.running.values()) {
      Set<Long> ticks = new HashSet<>();
      Set<Long> fullTicks = new HashSet<>();
      for (int ms = 0; ms < 2000; ms += 10) {
        story.run(10);
        ticks.add(cache.node.nextTickMs());
        fullTicks.add(cache.node.fullTickMs());
      }
      assertThat(ticks).hasSizeBetween(10, 20);
      assertThat(fullTicks).hasSizeBetween(2, 8);
    }
  }

  @Test
  void aSingleNodeKeepsItsLeaseWhileItSleeps() {
    var simulation = new Simulation(1);
    var cluster = new SimulatedCluster(simulation, SimulatedCluster.Shape.defaults(1), 1, 1);
    long before = simulation.trace().count(Trace.Kind.POLL);
    ClusterNode node = cluster.cache("n1").node;
    assertThat(
            simulation.runUntil(() -> !node.view().unavailable().isEmpty(), Duration.ofSeconds(10)))
        .isFalse();
    // Ten polls per second check the memory of clients.
    assertThat(simulation.trace().count(Trace.Kind.POLL) - before).isLessThan(200);
  }

  @Test
  void detectsASilentPrimaryWithinTheFailureTimeout() {
    var story = new Scenario(1);
    for (int phaseMs = 0; phaseMs < 200; phaseMs += 40) {
      ClusterNode replica = story.cluster.cache(story.copy("k")).node;
      story.run(3000 + phaseMs);
      story.cluster.await("the replica sleeps", replica.peers()::isIdle);
      String primary = story.primary("k");
      story.pause(primary);
      long startMs = story.cluster.nowMs();
      story.cluster.await(
          "the primary is lost", () -> replica.peers().all().stream().anyMatch(Peer::isLost));
      assertThat(story.cluster.nowMs() - startMs).isBetween(790L, 1025L);
      story.resume(primary);
      story.run(1000);
      story.cluster.settle();
    }
  }

  @Test
  void antiEntropyKeepsItsRate() {
    var story = new Scenario(1);
    var counts = story.cluster.cache(story.copy("k")).node.replicaStore().counts();
    long before = counts.rangesChecked;
    story.run(10_000);
    assertThat(counts.rangesChecked - before).isBetween(165L, 204L);
  }
}
