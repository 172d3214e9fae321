package dev.trimaran.raft.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.quorum.Quorum;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Random membership changes and lost disks. A disk is lost only if every configuration that may
 * still be needed keeps a quorum, because no protocol survives the loss of a majority.
 */
final class Churn {

  private final TestCluster cluster;
  private final Invariants invariants;
  private final Random random;

  Churn(TestCluster cluster, Invariants invariants, Random random) {
    this.cluster = cluster;
    this.invariants = invariants;
    this.random = random;
  }

  /** Acts on one node. Deposed leaders that have not noticed yet also attempt changes. */
  void act(TestNode node) {
    if (node.view().role() == Role.LEADER) {
      change(node);
    }
    if (random.nextInt(12) == 0 && canSpare(node)) {
      node.wipe();
    }
  }

  private void change(TestNode leader) {
    View seen = leader.view();
    var voters = new TreeSet<>(seen.configuration().voters());
    var learners = new TreeSet<>(seen.configuration().learners());
    for (int moves = 1 + random.nextInt(4); moves > 0; moves--) {
      NodeId id = cluster.node(1 + random.nextInt(cluster.nodes().size())).id();
      voters.remove(id);
      learners.remove(id);
      int place = random.nextInt(5);
      if (place < 4) {
        (place < 2 ? voters : learners).add(id);
      }
    }
    if (voters.isEmpty()) {
      return;
    }
    var target = new Configuration(voters, Set.of(), learners);
    // Rule 3 must reject a change that relies on a node that this leader knows to be rejoining.
    // The leader cannot guard against a loss of which it has not heard.
    if (voters.stream().allMatch(id -> cluster.node(id.value()).isLossKnownIn(seen.term()))
        || Quorum.of(target).isReachedBy(id -> !cluster.node(id.value()).isRejoining())) {
      try {
        leader.changeMembers(seen, target);
      } catch (MemberChangeException rejected) {
        assertThat(leader.view()).as("a rejected change has no effect").isEqualTo(seen);
      }
    }
  }

  private boolean canSpare(TestNode node) {
    for (Configuration each : invariants.configurationsInPlay()) {
      if (!Quorum.of(each)
          .isReachedBy(id -> !id.equals(node.id()) && !cluster.node(id.value()).isRejoining())) {
        return false;
      }
    }
    return true;
  }
}
