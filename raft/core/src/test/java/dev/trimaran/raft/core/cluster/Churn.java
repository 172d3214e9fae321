package dev.trimaran.raft.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.quorum.Quorum;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
    Predicate<NodeId> remains =
        id -> !id.equals(node.id()) && !cluster.node(id.value()).isRejoining();
    return Stream.concat(invariants.configurationsInPlay().stream(), configurationsThatMayReturn())
        .allMatch(each -> Quorum.of(each).isReachedBy(remains));
  }

  /**
   * A configuration that is in no node's log can return: from a packet of a leader that crashed
   * before its own write, or from the disk of a node that crashes before it writes a truncation.
   */
  private Stream<Configuration> configurationsThatMayReturn() {
    Stream<Entry> inFlight =
        cluster.network().packets().stream()
            .flatMap(packet ->
                packet.message() instanceof Message.AppendRequest request
                    ? request.entries().stream()
                    : Stream.empty());
    Stream<Entry> onDisk =
        cluster.nodes().stream().flatMap(node -> node.disk().log().values().stream());
    return Stream.concat(inFlight, onDisk)
        .filter(entry -> entry.kind() == EntryKind.CONFIGURATION)
        .filter(entry -> entry.index() > invariants.highestCommitted())
        .map(entry -> ConfigurationCodec.decode(entry.data()));
  }
}
