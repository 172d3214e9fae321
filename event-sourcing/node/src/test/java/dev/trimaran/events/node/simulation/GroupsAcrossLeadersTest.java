package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.node.group.GroupConsumer;
import org.junit.jupiter.api.Test;

/** Tests persistent subscriptions on nodes that notice leader changes late or not at all. */
class GroupsAcrossLeadersTest {

  private final DrivenCluster cluster = new DrivenCluster();

  @Test
  void aReelectedLeaderLoadsTheGroupChangesOfThePreviousLeader() throws Exception {
    NodeId first = cluster.leader();
    NodeId second = cluster.follower();
    for (int id = 0; id < 4; id++) {
      cluster.write(EventCluster.event("s", id, 10));
    }
    try (var here = new GroupsOnNode(cluster, first);
        var there = new GroupsOnNode(cluster, second)) {
      here.create("s");
      GroupsOnNode.RecordingConsumer before = here.connect("s");
      assertThat(before.take()).isZero();
      here.until("s", info -> info.statistics().checkpoint() == 0);

      cluster.lead(second);
      there.look();
      GroupsOnNode.RecordingConsumer between = there.connect("s");
      assertThat(between.take()).isEqualTo(1);
      assertThat(between.take()).isEqualTo(2);
      there.until("s", info -> info.statistics().checkpoint() == 2);
      there.create("t");

      cluster.lead(first);
      there.look();
      here.look(); // its first check since its previous term
      assertThat(here.info("t").last()).isEqualTo(-1);
      assertThat(before.end()).isEqualTo(GroupConsumer.CloseReason.LEADERSHIP_LOST);
      assertThat(here.connect("s").take()).isEqualTo(3);
    }
  }

  @Test
  void theNewLeaderSeesAGroupCreatedThroughAStaleLeader() throws Exception {
    NodeId first = cluster.leader();
    NodeId second = cluster.follower();
    try (var here = new GroupsOnNode(cluster, first);
        var there = new GroupsOnNode(cluster, second)) {
      here.create("s");
      cluster.lead(second);
      there.look();
      assertThat(there.info("s").last()).isEqualTo(-1);
      here.create("t");
      cluster.drive(cluster.node(second).raft()::readIndex).join();
      assertThat(there.info("t").last()).isEqualTo(-1);
    }
  }
}
