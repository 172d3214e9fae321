package dev.trimaran.raft.node.simulation.members;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.simulation.cluster.Cluster;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.invariant.ConfigurationSafety;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.raft.node.simulation.model.InvariantChecker;
import dev.trimaran.raft.node.simulation.model.Step;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that follows its member list: a node is started when the list names it, and stops when
 * it learns of its removal. All invariants watch each of the three groups.
 */
public final class ChangingCluster {

  /** Group 1 serves the clients. One of groups 1 and 2 keeps its log, depending on the seed. */
  public static final List<Long> GROUPS = List.of(1L, 2L, MemberList.GROUP);

  private static final Duration POLL = Duration.ofMillis(250);

  private final Cluster cluster;
  private final @Nullable PlantedBug bug;
  private final Map<Long, InvariantChecker> checkers = new TreeMap<>();
  private final Map<Long, ConfigurationSafety> configurations = new TreeMap<>();
  private final Map<NodeId, Machine> machines = new TreeMap<>();
  private final Set<Event> seen = EnumSet.noneOf(Event.class);
  private final List<String> notes = new ArrayList<>();
  private MemberList list;

  public ChangingCluster(Simulation simulation, Options options, @Nullable PlantedBug bug) {
    this.bug = bug;
    cluster = new Cluster(simulation, options, start -> machine(start.id()).start(start));
    List<ClusterMember> founders = new ArrayList<>();
    for (Member member : cluster.members()) {
      founders.add(
          ClusterMember.founder(member.id(), name(member.id()), List.of(address(member.id()))));
    }
    list = MemberList.founding(founders);
    cluster.members().forEach(member -> machines.put(member.id(), new Machine(this, member, list)));
    checkers.put(1L, cluster.invariantChecker());
    configurations.put(1L, cluster.configurations());
    for (long group : List.of(2L, MemberList.GROUP)) {
      var checker = new InvariantChecker();
      checkers.put(group, checker);
      configurations.put(group, Cluster.watchAll(checker, Configuration.of(list.voters())));
      cluster.failOn(checker);
    }
    checkers.values().forEach(checker -> checker.watch(new Leaders()));
    simulation.at(POLL, this::poll);
  }

  static String name(NodeId id) {
    return "n" + id.value();
  }

  static String address(NodeId id) {
    return name(id) + ":2380";
  }

  public Cluster cluster() {
    return cluster;
  }

  public Simulation simulation() {
    return cluster.simulation();
  }

  /** Returns the newest list that any node has seen. */
  public MemberList list() {
    return list;
  }

  public Machine machine(NodeId id) {
    return requireNonNull(machines.get(id));
  }

  /** Returns all machines that have ever been started, including removed ones. */
  List<Machine> machines() {
    return List.copyOf(machines.values());
  }

  public Set<Event> seen() {
    return seen;
  }

  /** Returns the losses of data so far, which a failure report needs. */
  public List<String> notes() {
    return notes;
  }

  void note(String text) {
    notes.add(simulation().nowNanos() / 1_000_000 + " ms: " + text);
  }

  void saw(Event event) {
    seen.add(event);
  }

  InvariantChecker checker(long group) {
    return requireNonNull(checkers.get(group));
  }

  public Retention retention(long group) {
    return (simulation().seed() + group) % 2 == 0 ? Retention.KEEP : Retention.COMPACT;
  }

  Set<PlantedBug> bugs() {
    return bug == null ? Set.of() : Set.of(bug);
  }

  /** Returns whether every configuration that any group may still need satisfies the test. */
  boolean allConfigurations(Predicate<Configuration> test) {
    return configurations.values().stream().allMatch(group -> group.allInPlay(test));
  }

  void learn(MemberList newer) {
    if (newer.version() <= list.version()) {
      return;
    }
    for (NodeId id : list.removed()) {
      if (!newer.removed().contains(id)) {
        checker(MemberList.GROUP)
            .report(new Invariant.Broken("no member comes back", id + " is back in " + newer));
      }
    }
    list = newer;
  }

  /** Ends the process of a node that has learned of its removal, as the server does. */
  void onRemoved(Machine machine) {
    simulation().at(Duration.ZERO, () -> cluster.retire(machine.member()));
  }

  /** Starts newly listed nodes, and probes the nodes that are not known to be healthy. */
  private void poll() {
    for (ClusterMember listed : list.members()) {
      if (!machines.containsKey(listed.id())
          && listed.isActive()
          && simulation().randomness().nextInt(2) == 0) {
        Member member = cluster.add(listed.id());
        machines.put(listed.id(), new Machine(this, member, list));
        member.start();
      }
    }
    machines.values().forEach(Machine::probe);
    simulation().at(POLL, this::poll);
  }

  /** Lets time pass until the condition holds, or fails with the state of every node. */
  public void await(String what, Duration limit, BooleanSupplier condition) {
    long deadline = simulation().nowNanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (simulation().nowNanos() >= deadline) {
        throw new Invariant.Broken("liveness", "no " + what + " within " + limit + ": " + this);
      }
      simulation().run(Duration.ofMillis(50));
    }
  }

  /**
   * Returns whether all changes have finished: no member is joining or leaving, the removed nodes
   * have stopped, and every group on every member has the configuration that the list prescribes.
   */
  public boolean followsList() {
    if (!list.isSettled() || cluster.members().size() != list.active().size()) {
      return false;
    }
    var wanted = new Configuration(list.voters(), Set.of(), list.learners());
    for (ClusterMember listed : list.members()) {
      boolean finished =
          switch (listed.state()) {
            case JOINING, LEAVING -> false;
            case REMOVED -> true;
            case VOTER, LEARNER -> follows(machines.get(listed.id()), wanted);
          };
      if (!finished) {
        return false;
      }
    }
    return true;
  }

  private static boolean follows(@Nullable Machine machine, Configuration wanted) {
    return machine != null
        && machine.member().up()
        && machine.isSound()
        && GROUPS.stream()
            .map(machine::node)
            .allMatch(node ->
                node.view().configuration().equals(wanted)
                    && node.committedConfiguration().equals(wanted));
  }

  /** Returns whether all members have applied the same, complete log in both data groups. */
  public boolean hasEqualStates() {
    Machine first = machine(cluster.members().getFirst().id());
    for (Member member : cluster.members()) {
      Machine machine = machine(member.id());
      for (long group = 1; group <= 2; group++) {
        if (!member.up()
            || machine.digest(group) != first.digest(group)
            || machine.node(group).applied() != first.node(group).view().lastIndex()) {
          return false;
        }
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return list + "" + cluster.members().stream().map(member -> machine(member.id())).toList();
  }

  /** Records the situations of leaders that only a change of members produces. */
  private final class Leaders implements Invariant {
    @Override
    public void stepped(Step step) {
      View after = step.after();
      if (after.role() != Role.LEADER) {
        return;
      }
      if (step.before().role() != Role.LEADER && after.configuration().joint()) {
        saw(Event.ELECTED_IN_JOINT_CONSENSUS);
      }
      if (!after.configuration().voters().contains(after.self())) {
        saw(Event.LEADER_LEAVES);
      }
    }
  }
}
