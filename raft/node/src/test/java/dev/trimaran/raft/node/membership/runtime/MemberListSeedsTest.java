package dev.trimaran.raft.node.membership.runtime;

import static dev.trimaran.raft.node.membership.runtime.SimulatedMembers.newMember;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.simulation.FaultSchedule;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Concurrent membership changes in three groups, with crashes, partitions and stale lists. */
class MemberListSeedsTest {

  private static final List<Long> ALL_GROUPS = List.of(1L, 2L, MemberList.GROUP);

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void everyGroupConvergesToTheMemberListAfterFaults() {
    SeedRunner.run(
        Seeds.first(), Seeds.count(Soak.size(3, 10)), simulation -> new Run(simulation).play());
  }

  private static final class Run {
    private final SimulatedMembers cluster;
    private final FaultSchedule faults;
    private final Randomness random;

    /** The members for which a removal has completed, or that the list shows as removed. */
    private final Set<NodeId> released = new TreeSet<>();

    private MemberList newest;
    private int lastId;

    Run(Simulation simulation) {
      faults = simulation.faults();
      random = simulation.randomness();
      lastId = 1 + random.nextInt(4);
      cluster = SimulatedMembers.started(simulation, lastId);
      newest = cluster.founders;
    }

    void play() {
      for (int round = 0; round < 60; round++) {
        faults.inject(this::change);
        faults.inject(this::fault);
        for (int step = faults.draw(() -> random.nextInt(10)); step >= 0; step--) {
          cluster.simulation.run(Duration.ofMillis(100));
          observe();
        }
      }
      heal();
      cluster.runUntil(() -> {
        observe();
        startAll();
        return newest.members().stream()
                .noneMatch(
                    member -> member.state() == State.JOINING || member.state() == State.LEAVING)
            && cluster.follows(newest);
      });
    }

    private void observe() {
      for (Membership node : cluster.members.values()) {
        if (node.list().version() > newest.version()) {
          newest = node.list();
          released.addAll(newest.removed());
        }
      }
      for (long group : ALL_GROUPS) {
        // A deposed leader may still have an older configuration.
        cluster
            .leader(group)
            .map(RaftNode::view)
            .filter(view -> isNewest(view, group))
            .ifPresent(view ->
                assertThat(released)
                    .as("released members that vote in group %d: %s", group, view)
                    .noneMatch(view.configuration()::isVoter));
      }
    }

    private boolean isNewest(View leader, long group) {
      return cluster.members.keySet().containsAll(newest.voters())
          && cluster.nodes(group).stream().allMatch(node -> node.view().term() <= leader.term());
    }

    private void change() {
      if (cluster.members.isEmpty()) {
        return;
      }
      Membership via = pick(new ArrayList<>(cluster.members.values()));
      NodeId target = pick(newest.active()).id();
      boolean room = newest.active().size() < 6;
      int kind = random.nextInt(room ? 8 : 5);
      faults.describe("change of kind " + kind + " with the target node " + target);
      switch (kind) {
        case 0, 1 -> via.remove(target).thenRun(() -> released.add(target));
        case 2 -> via.promote(target);
        case 3, 4 -> cluster.nodes(1).forEach(node -> node.propose(new byte[1]));
        case 5 -> via.add(newMember(++lastId));
        case 6 -> via.add(newMember(++lastId).asLearner());
        default -> via.replace(target, newMember(++lastId));
      }
    }

    private void fault() {
      NodeId victim = pick(newest.members()).id();
      int kind = random.nextInt(10);
      faults.describe("fault of kind " + kind + " with the target node " + victim);
      switch (kind) {
        case 0 -> {
          if (cluster.members.containsKey(victim)) {
            cluster.crash(victim);
          }
        }
        case 1 -> cluster.simulation.network().isolate(victim);
        case 2 -> cluster.cutOffFromList.add(victim);
        case 3 ->
            cluster.leader(pick(ALL_GROUPS)).ifPresent(leader -> leader.transferLeadership(victim));
        case 4 -> {
          if (!cluster.members.containsKey(victim)) {
            cluster.start(victim); // possibly a removed node that returns
          }
        }
        case 5, 6 -> heal();
        default -> startAll();
      }
    }

    private void heal() {
      cluster.simulation.network().heal();
      cluster.cutOffFromList.clear();
    }

    private void startAll() {
      newest.members().stream()
          .filter(member ->
              member.state() != State.REMOVED && !cluster.members.containsKey(member.id()))
          .forEach(member -> cluster.start(member.id()));
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
