package dev.trimaran.raft.node.simulation.members;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.raft.node.simulation.cluster.FileDamage;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.simulation.FaultSchedule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The nemesis for members. It requests changes on random nodes without waiting for earlier ones,
 * restarts removed nodes, and wipes or damages disks.
 *
 * <p>No protocol survives the loss of a majority's data. So only one node at a time loses data, and
 * only in runs that never shrink below three voters.
 */
final class Operator {

  private static final int MAX_MEMBERS = 6;
  private static final int VOTERS_TO_SURVIVE_A_LOSS = 3;

  private final ChangingCluster cluster;
  private final FaultSchedule faults;
  private final Randomness random;
  private final boolean losesData;
  private final int maxGapMillis;

  /** The members whose removal was requested. A request may take effect long after it failed. */
  private final Set<NodeId> doomed = new HashSet<>();

  private long lastId;
  private @Nullable Machine victim;
  private boolean running = true;

  Operator(ChangingCluster cluster) {
    this.cluster = cluster;
    this.faults = cluster.simulation().faults();
    this.random = cluster.simulation().randomness();
    this.losesData = random.nextInt(3) > 0;
    this.maxGapMillis = 400 + random.nextInt(1000);
    this.lastId = cluster.list().members().size();
  }

  /** Returns a request to add the node with the given ID. */
  static NewMember newMember(NodeId id) {
    return NewMember.of(ChangingCluster.name(id), ChangingCluster.address(id)).withId(id);
  }

  void setRunning(boolean now) {
    running = now;
  }

  void start() {
    cluster
        .simulation()
        .at(
            faults.draw(() -> upTo(maxGapMillis)),
            () -> {
              if (running) {
                faults.inject(this::act);
              }
              start();
            });
  }

  private void act() {
    List<Member> up = cluster.cluster().members().stream().filter(Member::up).toList();
    if (up.isEmpty()) {
      return;
    }
    Membership through = cluster.machine(pick(up).id()).membership();
    MemberList list = cluster.list();
    NodeId target = pick(list.active()).id();
    boolean hasRoom = list.members().size() - list.removed().size() < MAX_MEMBERS;
    switch (random.nextInt(10)) {
      case 0, 1 -> {
        if (hasRoom) {
          NewMember added = newMember(new NodeId(++lastId));
          request(
              Event.ADDED,
              new NodeId(lastId),
              through.add(random.nextInt(3) == 0 ? added.asLearner() : added));
        }
      }
      case 2 -> {
        if (hasRoom) {
          request(Event.REPLACED, target, through.replace(target, newMember(new NodeId(++lastId))));
        }
      }
      case 3 ->
          list.active().stream()
              .filter(member -> member.state() == ClusterMember.State.LEARNER)
              .forEach(
                  learner -> request(Event.PROMOTED, learner.id(), through.promote(learner.id())));
      case 4, 5 -> remove(through, target);
      case 6 -> restartRemovedNode();
      default -> loseData(target);
    }
  }

  private void remove(Membership through, NodeId target) {
    MemberList list = cluster.list();
    long others =
        list.active().stream()
            .map(ClusterMember::id)
            .filter(id -> doomed.contains(id) && !id.equals(target))
            .count();
    if (!losesData || list.voters().size() - others > VOTERS_TO_SURVIVE_A_LOSS) {
      doomed.add(target);
      request(Event.REMOVED, target, through.remove(target));
    }
  }

  private void request(Event event, NodeId node, CompletableFuture<?> result) {
    faults.describe("request that node " + node + " be " + event);
    boolean duringChange = !cluster.list().isSettled();
    boolean duringRejoin = victim != null && !victim.isSound();
    result.whenComplete((_, failure) -> {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      if (cause == null) {
        cluster.saw(event);
        if (duringChange) {
          cluster.saw(Event.CHANGE_DURING_CHANGE);
        }
        if (duringRejoin) {
          cluster.saw(Event.CHANGE_DURING_REJOIN);
        }
      } else if (!(cause instanceof MembershipException)) {
        cluster
            .checker(MemberList.GROUP)
            .report(new Invariant.Broken("typed errors", event + " failed with " + cause));
      }
    });
  }

  private void restartRemovedNode() {
    List<Member> stopped =
        cluster.machines().stream()
            .map(Machine::member)
            .filter(member -> !cluster.cluster().members().contains(member))
            .toList();
    if (!stopped.isEmpty()) {
      cluster.saw(Event.REMOVED_NODE_RETURNED);
      cluster.cluster().reinstate(pick(stopped));
    }
  }

  private void loseData(NodeId target) {
    if (!losesData || !canSurviveALoss() || !cluster.list().voters().contains(target)) {
      return;
    }
    Machine machine = cluster.machine(target);
    victim = machine;
    if (random.nextInt(3) == 0) {
      cluster.saw(Event.WIPED);
      machine.wipe();
      machine.member().returnsAfter(upTo(1000));
      return;
    }
    cluster.saw(Event.DAMAGED);
    machine.expectDamage();
    String path = FileDamage.damageAny(machine.disk(), random);
    cluster.note("damaged " + path + " of node " + target);
    cluster
        .simulation()
        .at(
            upTo(1000),
            () -> {
              machine.member().kill();
              machine.member().returnsAfter(upTo(500));
            });
  }

  private boolean canSurviveALoss() {
    MemberList list = cluster.list();
    long leaving = list.active().stream().filter(member -> doomed.contains(member.id())).count();
    return list.voters().size() - leaving >= VOTERS_TO_SURVIVE_A_LOSS
        && (victim == null || victim.isSound() || list.removed().contains(victim.id()))
        && cluster.allConfigurations(
            each -> areSound(each.voters()) && (!each.joint() || areSound(each.outgoing())))
        && areSound(list.voters());
  }

  private boolean areSound(Set<NodeId> voters) {
    return voters.size() >= VOTERS_TO_SURVIVE_A_LOSS
        && voters.stream().allMatch(id -> cluster.machine(id).isSound());
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Duration upTo(int millis) {
    return Duration.ofMillis(random.nextInt(millis));
  }
}
