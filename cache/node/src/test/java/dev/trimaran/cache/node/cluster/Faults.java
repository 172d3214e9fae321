package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.NetworkFaults;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Draws faults, one after the other; each ends by itself, and they overlap. */
final class Faults {

  private static final int MOST_NODES = 6;

  private final SimulatedCluster cluster;
  private final Simulation simulation;
  private final Randomness random;
  private final Set<String> busy = new TreeSet<>();
  private int nodes;
  private boolean over;

  Faults(SimulatedCluster cluster) {
    this.cluster = cluster;
    simulation = cluster.simulation;
    random = simulation.randomness();
    nodes = cluster.running.size();
    next(100 + random.nextInt(2500));
  }

  private void next(int paceMs) {
    simulation.at(
        Duration.ofMillis(random.nextInt(2 * paceMs)),
        () -> {
          if (!over) {
            strike();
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
    switch (random.nextInt(12)) {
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
      case 9 -> simulation.clockJump(id, Duration.ofMillis(random.nextInt(4000) - 2000));
      case 10 -> grow();
      default -> shrink(name);
    }
  }

  private void cut(NodeId from, NodeId to, boolean both) {
    simulation.network().cutOneWay(from, to);
    if (both) {
      simulation.network().cutOneWay(to, from);
    }
  }

  private void heal(NodeId id) {
    for (long other = 1; other <= MOST_NODES; other++) {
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
    if (nodes < MOST_NODES) {
      cluster.start("n" + ++nodes, 0);
    }
  }

  /** A node gives all its data away; a voter gets its share back later. */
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
   * @param name of a node that gets no other fault meanwhile; may be empty
   */
  private void lasting(String name, String what, Runnable begin, Runnable end) {
    cluster.note(what + " " + name);
    busy.add(name);
    begin.run();
    simulation.at(
        Duration.ofMillis(random.nextInt(1 << (8 + random.nextInt(6)))),
        () -> {
          cluster.note("end of " + what + " " + name);
          busy.remove(name);
          end.run();
        });
  }

  /** Runs until the last fault has ended. */
  void end() {
    over = true;
    simulation.run(Duration.ofMillis(1 << 13));
  }
}
