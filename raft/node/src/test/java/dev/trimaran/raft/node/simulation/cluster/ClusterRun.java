package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One simulation in three phases. First, faults are injected while all invariants must hold.
 *
 * <p>Second, a random majority is healed. If the remaining nodes are silenced, each node of the
 * majority must make progress. If they keep their faults instead, only one node of the majority
 * must, because the leader may be outside the majority and reach only part of it.
 *
 * <p>Third, all faults are healed. The history must be linearizable, and all nodes must converge.
 */
public final class ClusterRun {

  private static final Duration PROGRESS = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Clients clients;
  private final Nemesis nemesis;
  private final Simulation simulation;

  public ClusterRun(Simulation simulation, Options options, NodeFactory factory) {
    this.simulation = simulation;
    this.cluster = new Cluster(simulation, options, factory);
    this.clients = new Clients(cluster);
    this.nemesis = new Nemesis(cluster);
  }

  /** The nodes. */
  public Cluster cluster() {
    return cluster;
  }

  /** Runs all phases, and returns the coverage. */
  public Coverage run() {
    cluster.startAll();
    clients.start();
    nemesis.start();
    simulation.run(cluster.options().safety());
    nemesis.stop();
    clients.stop();
    requireProgress();
    simulation.network().heal();
    cluster.members().forEach(Member::heal);
    clients.requireLinearizable(PROGRESS); // may still add to the log
    cluster.await("equal state on all nodes", PROGRESS, this::converged);
    return cluster.coverage();
  }

  private void requireProgress() {
    List<Member> others = new ArrayList<>(cluster.members());
    List<Member> majority = new ArrayList<>();
    Randomness random = simulation.randomness();
    while (majority.size() <= cluster.members().size() / 2) {
      majority.add(others.remove(random.nextInt(others.size())));
    }
    for (Member member : others) {
      member.supervised(false);
    }
    simulation.network().settings(LinkSettings.CALM);
    majority.forEach(Member::heal);
    for (Member one : majority) {
      for (Member other : majority) {
        if (one != other) {
          simulation.network().heal(one.id(), other.id());
        }
      }
    }
    if (random.nextInt(2) == 0) {
      others.forEach(this::silence);
      for (Member member : majority) {
        clients.put(member, "k0", PROGRESS);
        clients.get(member, "k0", PROGRESS);
      }
    } else {
      clients.putThroughAny(majority, "k0", PROGRESS);
    }
  }

  private void silence(Member member) {
    if (simulation.randomness().nextInt(2) == 0) {
      member.crash();
    } else {
      simulation.network().isolate(member.id());
    }
  }

  private boolean converged() {
    Member first = cluster.member(1);
    for (Member member : cluster.members()) {
      if (!member.up()
          || member.store().digest() != first.store().digest()
          || member.node().applied() != member.view().committed()
          || member.view().committed() != first.view().lastIndex()) {
        return false;
      }
    }
    return true;
  }
}
