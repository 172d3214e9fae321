package dev.trimaran.simulation;

import dev.trimaran.base.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Injects faults into the simulated network. Nodes are not notified when a network partition starts
 * or ends.
 */
public final class NetworkFaults {

  private final Fabric fabric;
  private final Function<NodeId, SimulatedNode> nodes;
  private final Collection<SimulatedNode> all;
  private final FaultSchedule faults;

  NetworkFaults(
      Fabric fabric,
      Function<NodeId, SimulatedNode> nodes,
      Collection<SimulatedNode> all,
      FaultSchedule faults) {
    this.fabric = fabric;
    this.nodes = nodes;
    this.all = all;
    this.faults = faults;
  }

  /** Changes the default settings, which apply to every link without settings of its own. */
  public void settings(LinkSettings settings) {
    faults.describe("set all links to " + settings);
    fabric.settings = settings;
  }

  /** Changes the settings of the link from one node to another. */
  public void settings(NodeId from, NodeId to, LinkSettings settings) {
    faults.describe("set the link from node " + from + " to node " + to + " to " + settings);
    link(from, to).settings = settings;
  }

  /** Drops all frames between two nodes, in both directions. Frames in flight are lost too. */
  public void cut(NodeId one, NodeId other) {
    faults.describeFault("block the link between nodes " + one + " and " + other);
    block(one, other);
  }

  /** Drops every frame from {@code from} to {@code to}. */
  public void cutOneWay(NodeId from, NodeId to) {
    faults.describeFault("block the link from node " + from + " to node " + to);
    link(from, to).cut = true;
  }

  /**
   * Blocks the links between a node and all other nodes known to the simulation. The node does not
   * have to be running yet.
   */
  public void isolate(NodeId node) {
    faults.describeFault("isolate node " + node);
    for (SimulatedNode other : List.copyOf(all)) {
      if (!other.id.equals(node)) {
        block(node, other.id);
      }
    }
  }

  /**
   * Blocks all links between nodes in different groups. The links of a node that is not in any
   * group are unaffected.
   */
  public void partition(List<List<NodeId>> groups) {
    faults.describeFault("partition the network into " + groups);
    for (int i = 0; i < groups.size(); i++) {
      for (int j = i + 1; j < groups.size(); j++) {
        for (NodeId one : groups.get(i)) {
          for (NodeId other : groups.get(j)) {
            block(one, other);
          }
        }
      }
    }
  }

  /** Restores the link between two nodes, in both directions. */
  public void heal(NodeId one, NodeId other) {
    faults.describe("heal the link between nodes " + one + " and " + other);
    link(one, other).cut = false;
    link(other, one).cut = false;
  }

  /** Restores all links and removes per-link settings. The default settings are unchanged. */
  public void heal() {
    faults.describe("heal the network");
    for (SimulatedNode from : all) {
      for (SimulatedNode to : all) {
        Fabric.Link link = fabric.link(from, to);
        link.cut = false;
        link.settings = null;
      }
    }
  }

  private void block(NodeId one, NodeId other) {
    link(one, other).cut = true;
    link(other, one).cut = true;
  }

  private Fabric.Link link(NodeId from, NodeId to) {
    return fabric.link(nodes.apply(from), nodes.apply(to));
  }
}
