package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.model.FrameHeader;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.MessageCodec;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.NetworkFaults;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each scenario checks a guarantee that holds normally and is violated with a planted bug. */
final class PlantedBugsTest {

  private static void check(
      ClusterBug bug, SimulatedCluster.Shape shape, Predicate<Scenario> keepsPromise) {
    assertThat(keepsPromise.test(new Scenario(shape))).as("with the sound rules").isTrue();
    assertThat(keepsPromise.test(new Scenario(shape.with(Set.of(bug)))))
        .as("with the bug")
        .isFalse();
  }

  private static SimulatedCluster.Shape copies(int copies) {
    return new SimulatedCluster.Shape(1, copies, false, 0, ClusterRules.DEFAULT);
  }

  @Test
  void aNoOpWriteWaitsForThePrecedingWriteToReplicate() {
    check(
        ClusterBug.NO_CHANGE_DOES_NOT_WAIT,
        copies(2),
        story -> {
          String primary = story.primary("s");
          SimulatedClient reader = story.at(story.other("s"));
          story.isolate(primary);
          story.begin(story.at(primary), "SADD s m");
          List<String> second = story.begin(story.at(primary), "SADD s m");
          story.cluster.kill(primary);
          return !second.equals(List.of("0")) || story.ask(reader, "SISMEMBER s m").equals("1");
        });
  }

  @Test
  void aDelayedReplyDoesNotRenewALease() {
    check(
        ClusterBug.LEASE_FROM_THE_ANSWER,
        copies(2),
        story -> {
          String primary = story.primary("k");
          SimulatedClient writer = story.at(story.other("k"));
          story.ask(writer, "SET k old");
          NodeId old = SimulatedCluster.id(primary);
          NodeId copy = SimulatedCluster.id(story.copy("k"));
          NetworkFaults network = story.simulation.network();
          network.settings(copy, old, LinkSettings.CALM.withDelay(6_000_000_000L, 6_000_000_000L));
          story.run(300);
          story.cluster.table.away.add(primary);
          network.cutOneWay(old, copy);
          network.cut(old, SimulatedCluster.id(writer.cache.name));
          story.run(3000);
          assertThat(story.ask(writer, "SET k new")).isEqualTo("OK");
          story.run(3000);
          return !story.ask(story.at(primary), "GET k").equals("old");
        });
  }

  @Test
  @Tag("slow")
  void aShardWaitsForAPausedNodeThatHoldsItsOnlyReplica() {
    check(
        ClusterBug.OPENED_WHILE_SILENT,
        copies(1),
        story -> {
          String primary = story.primary("k");
          SimulatedClient client = story.at(story.other("k"));
          story.ask(client, "SET k v");
          story.pause(primary);
          story.run(90_000);
          story.resume(primary);
          story.run(5000);
          return story.ask(client, "GET k").equals("v");
        });
  }

  @Test
  void failoverPromotesTheMostUpToDateReplica() {
    check(
        ClusterBug.ANY_MEMBER_TAKES_OVER,
        copies(3),
        story -> {
          String primary = story.primary("k");
          String behind =
              story.cluster.row("k").inSync().stream()
                  .map(Member::node)
                  .filter(name -> !name.equals(primary))
                  .toList()
                  .getLast();
          story.simulation.network().cut(SimulatedCluster.id(primary), SimulatedCluster.id(behind));
          story.ask(story.at(primary), "SET k v");
          story.cluster.kill(primary);
          return story.ask(story.at(behind), "GET k").equals("v");
        });
  }

  /** The replica is fenced by a controller whose decision reaches the table late. */
  @Test
  void aFencedReplicaAcknowledgesNothing() {
    check(
        ClusterBug.FENCED_ACKNOWLEDGES,
        copies(2),
        story -> {
          SimulatedCache copy = story.cluster.cache(story.copy("k"));
          SimulatedCache controller = story.cluster.cache(story.other("k"));
          story.cluster.table.away.addAll(story.cluster.running.keySet());
          FrameHeader header =
              new FrameHeader(
                  controller.node.view().self().run(), 0, story.cluster.table.now.version());
          Row row = story.cluster.row("k");
          Message fence =
              new Message.Fence(List.of(new Message.NextEpoch(0, row.version(), row.epoch() + 1)));
          copy.deliver(
              new Input.Received(
                  controller.name, MessageCodec.write(header, fence, new Wire()).copy()));
          return !story.ask(story.at(story.primary("k")), "SET k v").equals("OK");
        });
  }

  @Test
  void aReplicaDoesNotExpireKeysByItsOwnClock() {
    check(
        ClusterBug.REPLICA_REMOVES,
        copies(2),
        story -> {
          story.simulation.clockJump(SimulatedCluster.id(story.copy("k")), Duration.ofHours(1));
          story.ask(story.at("n1"), "SET k v PX 60000");
          story.run(1000);
          return story.cluster.cache(story.copy("k")).store.shards().count() == 1;
        });
  }
}
