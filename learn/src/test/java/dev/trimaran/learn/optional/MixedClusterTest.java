package dev.trimaran.learn.optional;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.adapter.LabConsensus;
import dev.trimaran.learn.adapter.Parts;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.solutions.MyMembers;
import dev.trimaran.learn.solutions.MyRaft;
import dev.trimaran.learn.solutions.MyReads;
import dev.trimaran.learn.solutions.MySnapshots;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs all replaceable parts together, with membership changes that replace the peers of the
 * learner's Raft.
 */
class MixedClusterTest {

  private static final Rule RULE = new Rule("Correct", "", "", "", "");

  private static final ConsensusFactory LEARNER =
      new LabConsensus(
          MyRaft::new,
          Parts.BUILT_IN
              .withReads(MyReads::new)
              .withSnapshots(MySnapshots::new)
              .withMembers(MyMembers::new));

  /** The bits of {@code learners} say which nodes run the learner's Raft. */
  private static NodeCluster cluster(int learners) {
    ConsensusFactory production = RaftCore::new;
    ConsensusFactory mixed =
        (self, initial, limits, restored, random) ->
            ((learners >> (self.value() - 1) & 1) == 1 ? LEARNER : production)
                .create(self, initial, limits, restored, random);
    var rules = new NodeCluster.Rules(RULE, RULE);
    return new NodeCluster(5, 1, Story.silent(), rules, mixed, () -> new Counter(null));
  }

  private static CompletableFuture<Void> request(
      NodeCluster cluster, int node, Configuration target) {
    CompletableFuture<Void> change = cluster.change(node, target);
    cluster.await("an outcome", change::isDone);
    return change;
  }

  private static void change(NodeCluster cluster, Configuration target) {
    cluster.run(1000);
    int leader = cluster.awaitLeader(0);
    long term = cluster.view(leader).term();
    CompletableFuture<Void> change = request(cluster, leader, target);
    if (target.voters().contains(cluster.view(leader).self())) {
      assertThat(change).isCompleted();
      assertThat(cluster.view(leader).term()).as("the term after the change").isEqualTo(term);
    }
    cluster.run(1000);
    cluster.increment(cluster.awaitLeader(0), 10);
    assertThat(cluster.view(cluster.leader()).configuration()).isEqualTo(target);
  }

  @ParameterizedTest
  @ValueSource(ints = {0b11111, 0b00011, 0b11100})
  @Tag("slow")
  void nodesAreRemovedAndAddedAgain(int learners) {
    NodeCluster cluster = cluster(learners);
    change(cluster, Configuration.of(NodeCluster.ids(1, 2)));
    change(cluster, new Configuration(NodeCluster.ids(1, 2), Set.of(), NodeCluster.ids(3, 4, 5)));
    change(cluster, Configuration.of(NodeCluster.ids(3, 4, 5)));
    change(cluster, new Configuration(NodeCluster.ids(5), Set.of(), NodeCluster.ids(1, 2, 3, 4)));
    cluster.crash(5);
    assertThat(cluster.recover()).isEqualTo(40);
  }

  @Test
  @Tag("slow")
  void anImpossibleChangeIsRejected() {
    NodeCluster cluster = cluster(0b11111);
    change(cluster, Configuration.of(NodeCluster.ids(1, 2)));
    int leader = cluster.awaitLeader(0);
    Configuration strangers = Configuration.of(NodeCluster.ids(1, 6, 7));
    var joint = new Configuration(NodeCluster.ids(1), NodeCluster.ids(2), Set.of());
    assertThat(reason(request(cluster, leader, strangers))).isEqualTo("NO_QUORUM");
    assertThat(reason(request(cluster, leader, joint))).isEqualTo("INVALID");
    assertThat(reason(request(cluster, 3 - leader, strangers))).isEqualTo("NOT_LEADER");
  }

  private static String reason(CompletableFuture<Void> change) {
    return ((MemberChangeException) change.exceptionNow()).reason().name();
  }
}
