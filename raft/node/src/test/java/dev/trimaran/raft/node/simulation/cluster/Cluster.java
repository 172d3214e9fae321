package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.simulation.invariant.CommitsOwnTerm;
import dev.trimaran.raft.node.simulation.invariant.CommittedIsDurable;
import dev.trimaran.raft.node.simulation.invariant.ConfigurationSafety;
import dev.trimaran.raft.node.simulation.invariant.DurableBeforeSent;
import dev.trimaran.raft.node.simulation.invariant.DurableIsRestored;
import dev.trimaran.raft.node.simulation.invariant.ElectionSafety;
import dev.trimaran.raft.node.simulation.invariant.ExactlyOnce;
import dev.trimaran.raft.node.simulation.invariant.LeaderAppendOnly;
import dev.trimaran.raft.node.simulation.invariant.LeaderCompleteness;
import dev.trimaran.raft.node.simulation.invariant.LogMatching;
import dev.trimaran.raft.node.simulation.invariant.MonotonicPointers;
import dev.trimaran.raft.node.simulation.invariant.OneVoteATerm;
import dev.trimaran.raft.node.simulation.invariant.StateMachineSafety;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.InvariantChecker;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The nodes of one simulation, watched by all invariants. */
public final class Cluster {

  private final Simulation simulation;
  private final Options options;
  private final InvariantChecker invariantChecker = new InvariantChecker();
  private final Coverage coverage = new Coverage();
  private final OutcomeResolver outcomeResolver = new OutcomeResolver();
  private final List<Member> members = new ArrayList<>();
  private final List<InvariantChecker> checkers = new ArrayList<>(List.of(invariantChecker));
  private final NodeFactory factory;
  private final Configuration firstVoters;
  private final ConfigurationSafety configurations;

  public Cluster(Simulation simulation, Options options, NodeFactory factory) {
    this.simulation = simulation;
    this.options = options;
    Set<NodeId> ids = new TreeSet<>();
    for (int i = 1; i <= options.nodes(); i++) {
      ids.add(new NodeId(i));
    }
    this.factory = factory;
    firstVoters = Configuration.of(ids);
    invariantChecker.watch(coverage);
    configurations = watchAll(invariantChecker, firstVoters);
    simulation.network().settings(options.link());
    ids.forEach(this::add);
    simulation.afterEveryEvent(this::requireSound);
  }

  /** Adds a node, which is down until it is started. */
  public Member add(NodeId id) {
    var member = new Member(this, id, firstVoters, factory);
    members.add(member);
    simulation.disk(id).settings(options.disk());
    return member;
  }

  /** Stops a node that has been removed. Its disk remains. */
  public void retire(Member member) {
    member.supervised(false);
    member.kill();
    members.remove(member);
  }

  /** Starts a retired node again. */
  public void reinstate(Member member) {
    members.add(member);
    member.heal();
  }

  /** Makes the run fail when an invariant of another group breaks. */
  public void failOn(InvariantChecker other) {
    checkers.add(other);
  }

  public ConfigurationSafety configurations() {
    return configurations;
  }

  /** Watches a group with all invariants. */
  public static ConfigurationSafety watchAll(
      InvariantChecker invariantChecker, Configuration first) {
    var configurations = new ConfigurationSafety(invariantChecker, first);
    invariantChecker.watch(configurations);
    invariantChecker.watch(new ElectionSafety());
    invariantChecker.watch(new OneVoteATerm());
    invariantChecker.watch(new DurableBeforeSent());
    invariantChecker.watch(new DurableIsRestored());
    invariantChecker.watch(new LeaderAppendOnly());
    invariantChecker.watch(new LogMatching());
    invariantChecker.watch(new LeaderCompleteness());
    invariantChecker.watch(new CommittedIsDurable(configurations));
    invariantChecker.watch(new CommitsOwnTerm(configurations));
    invariantChecker.watch(new MonotonicPointers());
    invariantChecker.watch(new StateMachineSafety());
    invariantChecker.watch(new ExactlyOnce());
    return configurations;
  }

  public Simulation simulation() {
    return simulation;
  }

  public Options options() {
    return options;
  }

  public InvariantChecker invariantChecker() {
    return invariantChecker;
  }

  public Coverage coverage() {
    return coverage;
  }

  OutcomeResolver outcomeResolver() {
    return outcomeResolver;
  }

  /** Returns all nodes, ordered by ID. */
  public List<Member> members() {
    return members;
  }

  /** Returns the node with the given number, starting at 1. */
  public Member member(int number) {
    return members.get(number - 1);
  }

  /** Starts all nodes that are down. */
  public void startAll() {
    members.forEach(Member::start);
  }

  /** Returns the running leader with the highest term. */
  public Optional<Member> leader() {
    return members.stream()
        .filter(Member::up)
        .filter(member -> member.view().role() == Role.LEADER)
        .max(Comparator.comparingLong(member -> member.view().term()));
  }

  /** Returns the first running follower of the current leader. */
  public Member follower() {
    Member leader = leader().orElseThrow();
    return members.stream()
        .filter(member -> member.up() && member != leader)
        .findFirst()
        .orElseThrow();
  }

  /** Lets time pass until a leader has committed an entry of its term; returns it. */
  public Member awaitLeader(Duration limit) {
    await("a leader", limit, () -> leader().filter(Cluster::established).isPresent());
    return leader().orElseThrow();
  }

  private static boolean established(Member leader) {
    var view = leader.view();
    return view.committed() == view.lastIndex() && view.lastTerm() == view.term();
  }

  /** Lets time pass until {@code condition} holds. */
  public void await(String what, Duration limit, BooleanSupplier condition) {
    if (!simulation.runUntil(condition, limit)) {
      throw new Invariant.Broken(
          "liveness", "no " + what + " within " + limit + " of virtual time: " + views());
    }
  }

  /** Describes the state of all nodes. */
  public String views() {
    StringBuilder words = new StringBuilder();
    for (Member member : members) {
      words.append("\n  ").append(member.up() ? member.view() : member.id() + " is down");
    }
    return words.toString();
  }

  private void requireSound() {
    for (InvariantChecker checker : checkers) {
      Invariant.Broken broken = checker.broken();
      if (broken != null) {
        throw broken;
      }
    }
    for (Member member : members) {
      Invariant.Broken unexpected = member.unexpected();
      if (unexpected != null) {
        throw unexpected;
      }
    }
  }
}
