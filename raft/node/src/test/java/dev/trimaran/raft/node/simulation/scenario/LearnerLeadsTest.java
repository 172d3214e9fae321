package dev.trimaran.raft.node.simulation.scenario;

import static dev.trimaran.raft.node.simulation.scenario.Scenario.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * After an interrupted promotion, only the learner can win an election. The old leader counts it as
 * a voter and lacks its latest entry, and the other voter's log is shorter than the old leader's.
 */
class LearnerLeadsTest {

  @Test
  void aLearnerThatBlocksAnElectionLeadsAndHandsOver() {
    Scenario.play(Options.calm(3), LearnerLeadsTest::play);
  }

  private static void play(Scenario story) {
    Member first = story.leader();
    Member learner = story.cluster.add(new NodeId(4));
    learner.start();
    Set<NodeId> voters = Set.of(story.id(1), story.id(2), story.id(3));
    var withLearner = new Configuration(voters, Set.of(), Set.of(learner.id()));
    story.put(first, 1);
    var added = first.node().changeMembers(first.view(), withLearner);
    story.cluster.await("the learner", SOON, added::isDone);
    story.put(first, 2);
    story.run(Duration.ofMillis(500));

    story.isolate(first); // No other node gets the promotion.
    var promoted = Configuration.of(Set.of(story.id(1), story.id(2), story.id(3), learner.id()));
    var _ = first.node().changeMembers(first.view(), promoted);

    Member second = electWithoutReplicating(story, first, learner);
    story.cluster.await(
        "the second leader's entry on the learner",
        SOON,
        () -> learner.view().lastTerm() == second.view().term());
    story.run(Duration.ofMillis(50));
    second.crash();
    story.heal();

    story.cluster.await("the learner as leader", SOON, () -> learner.view().role() == Role.LEADER);
    Member successor = story.newLeader(learner);
    story.put(successor, 2);
    assertThat(successor.node().committedConfiguration()).isEqualTo(withLearner);
  }

  /** Elects another voter, and partitions it from the third before it replicates an entry. */
  private static Member electWithoutReplicating(Scenario story, Member first, Member learner) {
    Member one = story.others(first, learner).getFirst();
    Member other = story.others(first, learner).getLast();
    story.cluster.await(
        "a vote",
        SOON,
        () -> one.view().term() == other.view().term() && one.view().term() > first.view().term());
    Member winner = one.view().role() == Role.FOLLOWER ? other : one;
    story.simulation.network().cutOneWay(winner.id(), (winner == one ? other : one).id());
    story.cluster.await("a second leader", SOON, () -> winner.view().role() == Role.LEADER);
    return winner;
  }
}
