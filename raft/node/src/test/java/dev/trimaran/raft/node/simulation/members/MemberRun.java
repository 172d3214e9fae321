package dev.trimaran.raft.node.simulation.members;

import dev.trimaran.chaos.history.Command;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.simulation.cluster.Clients;
import dev.trimaran.raft.node.simulation.cluster.Cluster;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Nemesis;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.store.StoreCommands;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run with changing members. Twice, faults and changes happen for a few seconds and then all
 * faults are healed. After each heal, writes must succeed and every group must come to equal the
 * member list. At the end, the history must be linearizable and all members must have equal states.
 */
public final class MemberRun {

  /** The virtual time within which a healed cluster must finish a change. */
  public static final Duration PROGRESS = Duration.ofSeconds(60);

  private static final int ROUNDS = 2;
  private static final Duration FAULTY = Duration.ofSeconds(4);
  private static final Duration LOAD_GAP = Duration.ofMillis(300);

  private final ChangingCluster members;
  private final Cluster cluster;
  private final Simulation simulation;
  private final Clients clients;
  private boolean loaded = true;

  public MemberRun(Simulation simulation, Options options, @Nullable PlantedBug bug) {
    this.simulation = simulation;
    this.members = new ChangingCluster(simulation, options, bug);
    this.cluster = members.cluster();
    this.clients = new Clients(cluster);
  }

  /** Returns a run with one to five founders and with faults that are drawn from the seed. */
  public static MemberRun drawn(Simulation simulation, @Nullable PlantedBug bug) {
    int founders = List.of(3, 1, 3, 2, 3, 5, 4).get((int) (simulation.seed() % 7));
    Options options =
        Options.draw(simulation.randomness(), founders, FAULTY)
            .withClients(2, 2, Duration.ofMillis(500));
    return new MemberRun(simulation, options, bug);
  }

  public ChangingCluster members() {
    return members;
  }

  /** Runs to the end, and returns the situations that the run reached. */
  public Set<Event> run() {
    var operator = new Operator(members);
    start();
    operator.start();
    for (int round = 0; round < ROUNDS; round++) {
      var nemesis = new Nemesis(cluster);
      nemesis.start();
      operator.setRunning(true);
      simulation.run(cluster.options().safety());
      operator.setRunning(false);
      nemesis.stop();
      heal();
      requireProgress();
    }
    finish();
    return members.seen();
  }

  /** Starts the founders, the clients of group 1 and a steady load on group 2. */
  public void start() {
    cluster.startAll();
    clients.start();
    loadSecondGroup();
  }

  /** Requires that all changes finish and that a write then succeeds. */
  public void requireProgress() {
    members.await("group that equals the list", PROGRESS, members::followsList);
    clients.putThroughAny(List.copyOf(cluster.members()), "k0", PROGRESS);
  }

  /** Stops the load, and checks the history and the final states. */
  public void finish() {
    loaded = false;
    clients.stop();
    members.await(
        "equal state on all members",
        PROGRESS,
        () -> members.followsList() && members.hasEqualStates());
    clients.requireLinearizable(PROGRESS);
  }

  private void heal() {
    simulation.network().heal();
    simulation.network().settings(LinkSettings.CALM);
    members.machines().forEach(machine -> machine.disk().settings(cluster.options().disk()));
    List.copyOf(cluster.members()).forEach(Member::heal);
  }

  private void loadSecondGroup() {
    Member member =
        cluster.members().get(simulation.randomness().nextInt(cluster.members().size()));
    if (member.up()) {
      long number = clients.nextNumber();
      byte[] command = StoreCommands.encode(number, new Command.Put("k", "v".repeat(1500)));
      members.machine(member.id()).node(2).propose(command);
    }
    if (loaded) {
      simulation.at(LOAD_GAP, this::loadSecondGroup);
    }
  }
}
