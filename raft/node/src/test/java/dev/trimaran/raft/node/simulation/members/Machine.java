package dev.trimaran.raft.node.simulation.members;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.PlantedNode;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.simulation.cluster.FileDamage;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.NodeFactory;
import dev.trimaran.raft.node.simulation.store.Store;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One node with all of its groups. It plays the part of the server around the library. */
public final class Machine {

  /** Few, long ticks make a seed cheap; the election timeout is 1 s, as in production. */
  private static final Duration TICK = Duration.ofMillis(100);

  private static final NodeLimits LIMITS =
      new NodeLimits(
          4096, 1000, 1000, 5000, 1000, 4096, Duration.ofSeconds(5), Duration.ofSeconds(2));

  /** The parts of one incarnation. */
  private record Running(RaftGroups groups, Membership membership, Store second) {}

  private final ChangingCluster cluster;
  private final Member member;
  private @Nullable Running running;

  /** The latest list that this node has seen, which a server keeps in {@code member/cluster}. */
  private MemberList known;

  private boolean wiped;
  private boolean damaged;
  private boolean restartedSinceLoss = true;
  private boolean sound;
  private boolean probing;

  Machine(ChangingCluster cluster, Member member, MemberList known) {
    this.cluster = cluster;
    this.member = member;
    this.known = known;
  }

  public NodeId id() {
    return member.id();
  }

  public Member member() {
    return member;
  }

  public Membership membership() {
    return requireNonNull(running).membership();
  }

  public RaftNode node(long group) {
    return requireNonNull(requireNonNull(running).groups().node(group));
  }

  public DiskFaults disk() {
    return cluster.simulation().disk(id());
  }

  long digest(long group) {
    return (group == 1 ? member.store() : requireNonNull(running).second()).digest();
  }

  /** Returns whether the node has shown that it takes part in all groups and has no damage. */
  public boolean isSound() {
    return sound;
  }

  /** Starts all groups, and returns the one that the clients use. */
  RaftNode start(NodeFactory.Start start) throws IOException {
    try {
      running = startGroups(start);
    } catch (IOException e) {
      cluster.simulation().kill(id()); // the process exits, with the groups that had started
      throw e;
    }
    Running mine = running;
    probing = false;
    restartedSinceLoss = true;
    if (FileDamage.isHealing(disk())) {
      cluster.saw(Event.DISCARDED_FILES);
    }
    mine.membership().onChange(this::learn);
    mine.membership().removed().thenRun(() -> cluster.onRemoved(this));
    member.requireUndamaged(node(2));
    member.requireUndamaged(node(MemberList.GROUP));
    member.supervise(node(2).stopped());
    member.supervise(mine.membership().stopped());
    return node(1);
  }

  private Running startGroups(NodeFactory.Start start) throws IOException {
    int every = Math.min(200, start.options().snapshotEvery());
    RaftNodeConfig config =
        RaftNodeConfig.of(id(), 1, start.configuration().voters())
            .withRaft(TICK, new RaftLimits(10, 2, 2000, 16, 8, 8000, 1 << 20, 512))
            .withLimits(LIMITS)
            .withWal(new WalConfig(64 << 10, 8192, 1, 0))
            .withSnapshots(new SnapshotPolicy(every, Long.MAX_VALUE, every / 4))
            .withRejoin(wiped);
    RaftGroups groups = PlantedNode.openGroups(start.world(), TICK.multipliedBy(2), cluster.bugs());
    groups.decorate((group, factory) -> observed(group));
    Membership membership =
        Membership.start(groups, MembershipConfig.of(config, known).withGroups(Set.of(1L, 2L)));
    var second =
        new Store(
            512,
            (index, command, digest, answer) ->
                cluster.checker(2).applied(id(), index, command, digest));
    groups.start(config.withRetention(cluster.retention(1)), start.store());
    groups.start(config.withGroup(2).withRetention(cluster.retention(2)), second);
    return new Running(groups, membership, second);
  }

  private ConsensusFactory observed(long group) {
    return (self, initial, limits, restored, randomness) -> {
      var core =
          new RaftCore(self, initial, new Settings(limits, cluster.bugs()), restored, randomness);
      return cluster.checker(group).follow(self, restored, core);
    };
  }

  private void learn(MemberList list) {
    if (!list.removed().contains(id())) {
      known = list; // a returning node then has to learn of its removal again
    }
    cluster.learn(list);
  }

  /** Replaces the disk with an empty one. The next start uses the {@code rejoin} setting. */
  public void wipe() {
    member.crash();
    disk().wipe();
    cluster.note("wiped node " + id());
    wiped = true;
    known = cluster.list();
    expectLoss();
  }

  /** Announces that the caller is about to damage a file. */
  public void expectDamage() {
    FileDamage.forgetLastHealing(disk());
    damaged = true;
    member.expectDamage(true);
    expectLoss();
  }

  private void expectLoss() {
    sound = false;
    restartedSinceLoss = false;
    ChangingCluster.GROUPS.forEach(group -> cluster.checker(group).node(id()).mayLoseData(true));
  }

  /** Checks whether the node is healthy: every group serves a read, and a scrub finds no damage. */
  void probe() {
    if (sound || probing || !member.up() || !restartedSinceLoss) {
      return;
    }
    probing = true;
    Running mine = running;
    List<CompletableFuture<Boolean>> checks = new ArrayList<>();
    for (long group : ChangingCluster.GROUPS) {
      RaftNode node = node(group);
      checks.add(node.readIndex().thenCompose(_ -> scrub(node)));
    }
    CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
        .whenComplete((result, failure) -> {
          if (mine == running) {
            probing = false;
            if (failure == null && checks.stream().allMatch(CompletableFuture::join)) {
              markSound();
            }
          }
        });
  }

  private CompletableFuture<Boolean> scrub(RaftNode node) {
    return damaged
        ? node.healing().scrub().thenApply(found -> found == 0)
        : CompletableFuture.completedFuture(true);
  }

  private void markSound() {
    sound = true;
    damaged = false;
    wiped = false;
    member.expectDamage(false);
    ChangingCluster.GROUPS.forEach(group -> cluster.checker(group).node(id()).mayLoseData(false));
  }

  @Override
  public String toString() {
    var text = new StringBuilder("\nnode " + id() + (sound ? "" : " (not sound)"));
    if (!member.up()) {
      return text + " is down";
    }
    text.append(" knows version ").append(known.version());
    for (long group : ChangingCluster.GROUPS) {
      text.append("\n  group ").append(group).append(": ").append(node(group).view());
    }
    return text.toString();
  }
}
