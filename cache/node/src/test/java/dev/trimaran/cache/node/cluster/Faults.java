package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.NetworkFaults;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Injects random faults. Each fault ends after a random time, and faults may overlap. */
final class Faults {

  private static final int MAX_NODES = 6;

  private final SimulatedCluster cluster;
  private final Simulation simulation;
  private final Randomness random;
  private final Set<String> busy = new TreeSet<>();
  private int nodes;
  private int active;
  private boolean over;

  Faults(SimulatedCluster cluster) {
    this.cluster = cluster;
    simulation = cluster.simulation;
    random = simulation.randomness();
    nodes = cluster.running.size();
    DiskSettings disks = DiskSettings.HEALTHY.slower(random.nextInt(3) == 0 ? 30 : 1);
    for (int number = 1; number <= MAX_NODES; number++) {
      cluster.disk("n" + number).settings(disks);
    }
    next(60 + random.nextInt(900));
  }

  private void next(int paceMs) {
    simulation.at(
        Duration.ofMillis(simulation.faults().draw(() -> random.nextInt(2 * paceMs))),
        () -> {
          if (!over) {
            simulation.faults().inject(this::strike);
            next(paceMs);
          }
        });
  }

  private String anyNode() {
    return "n" + (1 + random.nextInt(nodes));
  }

  private void strike() {
    String name = anyNode();
    if (busy.contains(name) || !cluster.running.containsKey(name)) {
      return;
    }
    NodeId id = SimulatedCluster.id(name);
    NodeId other = SimulatedCluster.id(anyNode());
    NetworkFaults network = simulation.network();
    switch (random.nextInt(21)) {
      case 0, 1 -> lasting(name, "kill", () -> cluster.kill(name), () -> restart(name));
      case 2 -> lasting(name, "stop", () -> cluster.cache(name).stop(), () -> restart(name));
      case 3, 4 -> away(name, "pause", () -> simulation.pause(id), () -> simulation.resume(id));
      case 5 -> away(name, "isolate", () -> network.isolate(id), () -> heal(id));
      case 6, 7 -> {
        if (!id.equals(other)) {
          boolean both = random.nextInt(2) == 0;
          lasting(
              "",
              "cut " + id + (both ? " and " : " to ") + other,
              () -> cut(id, other, both),
              () -> network.heal(id, other));
        }
      }
      case 8 -> lasting("", "weather", this::weather, this::calm);
      case 9 -> simulation.randomClockJump(id);
      case 10 -> grow();
      case 11 -> shrink(name);
      case 12, 13 ->
          lasting(name, "power loss", () -> cluster.powerLoss(name), () -> restart(name));
      case 14 ->
          lasting(name, "lose directory", () -> cluster.loseDirectory(name), () -> restart(name));
      case 15 -> declareLost(name);
      case 16 -> operate(name, "CONFIG SET auto-aof-rewrite-min-size 8192");
      case 17, 18 -> operate(name, "RING REPLICATION-FACTOR " + (1 + random.nextInt(4)));
      default -> snapshot(name);
    }
  }

  /** Sends a command to one node's cluster port, where it applies only to that node. */
  private SimulatedClient operate(String name, String command) {
    cluster.note(command + " on " + name);
    simulation.faults().describe(command + " on " + name);
    SimulatedClient operator = new SimulatedClient(cluster.cache(name), Session.Port.CLUSTER);
    operator.ask(command, _ -> operator.close());
    return operator;
  }

  /** Starts a snapshot, and sometimes cuts the power while it is being written. */
  private void snapshot(String name) {
    operate(name, random.nextInt(2) == 0 ? "BGSAVE" : "BGREWRITEAOF");
    if (random.nextInt(3) == 0) {
      busy.add(name);
      after(
          random.nextInt(40),
          () -> lasting(name, "power loss", () -> cluster.powerLoss(name), () -> restart(name)));
    }
  }

  /**
   * The operator declares a crashed node lost. The node later restarts with its files anyway. If
   * the command is still unanswered by then, it may apply to the new process, which then exits
   * once.
   */
  private void declareLost(String name) {
    busy.add(name);
    cluster.kill(name);
    after(
        1500,
        () -> {
          SimulatedClient operator =
              cluster.running.isEmpty()
                  ? null
                  : operate(cluster.running.firstKey(), "RING REMOVE " + name + " LOST");
          lasting(
              name,
              "declared lost",
              () -> {},
              () -> {
                if (operator != null && !operator.isClosed()) {
                  cluster.afterRefusal.put(name, () -> after(100, () -> startIfStopped(name)));
                }
                restart(name);
              });
        });
  }

  /**
   * Cuts the power of all nodes. One replica of a shard may lose its directory, and another may
   * return more than a minute later than the rest.
   */
  void outage() {
    List<Member> replicas =
        cluster.table.now.row(random.nextInt(cluster.table.now.rows().size())).inSync();
    int first = random.nextInt(replicas.size());
    String wiped = random.nextInt(4) > 0 ? replicas.get(first).node() : "";
    String late = random.nextInt(3) == 0 ? replicas.get((first + 1) % replicas.size()).node() : "";
    for (String name : List.copyOf(cluster.running.keySet())) {
      cluster.powerLoss(name);
      if (name.equals(wiped)) {
        cluster.loseDirectory(name);
      }
      if (busy.add(name)) {
        after(
            name.equals(late) ? 65_000 + random.nextInt(20_000) : random.nextInt(1500),
            () -> {
              busy.remove(name);
              restart(name);
            });
      } else {
        after(random.nextInt(1500), () -> startIfStopped(name));
      }
    }
  }

  private void startIfStopped(String name) {
    if (!cluster.running.containsKey(name)) {
      cluster.start(name, 0);
    }
  }

  private void after(long ms, Runnable action) {
    active++;
    simulation.at(
        Duration.ofMillis(ms),
        () -> {
          active--;
          action.run();
        });
  }

  private void cut(NodeId from, NodeId to, boolean both) {
    simulation.network().cutOneWay(from, to);
    if (both) {
      simulation.network().cutOneWay(to, from);
    }
  }

  private void heal(NodeId id) {
    for (long other = 1; other <= MAX_NODES; other++) {
      if (other != id.value()) {
        simulation.network().heal(id, new NodeId(other));
      }
    }
  }

  private void restart(String name) {
    cluster.kill(name);
    cluster.start(name, random.nextInt(2) == 0 ? 0 : random.nextInt(3000));
  }

  private void weather() {
    LinkSettings bad = LinkSettings.CALM.withDelay(100_000, 1_000_000L << random.nextInt(9));
    simulation
        .network()
        .settings(bad.withLoss(0.3 * random.nextDouble()).withDuplication(0.1).withReordering(0.3));
    cluster.table.mishaps = 0.3;
  }

  private void calm() {
    simulation.network().settings(LinkSettings.CALM);
    cluster.table.mishaps = 0;
  }

  private void grow() {
    if (nodes < MAX_NODES) {
      cluster.start("n" + ++nodes, 0);
    }
  }

  /** Removes a node from the ring. A voter keeps running, and is added again later. */
  private void shrink(String name) {
    SimulatedClient operator = cluster.connect(name);
    operator.ask("RING REMOVE " + name, _ -> {});
    lasting("", "remove " + name, () -> {}, () -> operator.ask("RING ADD " + name, _ -> {}));
  }

  private void away(String name, String what, Runnable begin, Runnable end) {
    cluster.table.away.add(name);
    lasting(
        name,
        what,
        begin,
        () -> {
          cluster.table.away.remove(name);
          end.run();
        });
  }

  /**
   * Starts a fault, and ends it after a random time.
   *
   * @param name a node that gets no other fault in the meantime, or an empty string
   */
  private void lasting(String name, String what, Runnable begin, Runnable end) {
    cluster.note(what + " " + name);
    simulation.faults().describe((what + " " + name).strip());
    busy.add(name);
    begin.run();
    after(
        random.nextInt(1 << (8 + random.nextInt(6))),
        () -> {
          cluster.note("end of " + what + " " + name);
          busy.remove(name);
          end.run();
        });
  }

  /** Runs until the last fault has ended. */
  void end() {
    over = true;
    simulation.runUntil(() -> active == 0, Duration.ofMinutes(5));
  }
}
