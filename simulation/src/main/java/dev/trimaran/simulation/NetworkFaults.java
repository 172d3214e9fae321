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

  NetworkFaults(
      Fabric fabric, Function<NodeId, SimulatedNode> nodes, Collection<SimulatedNode> all) {
    this.fabric = fabric;
    this.nodes = nodes;
    this.all = all;
  }

  /** Changes the default settings, which apply to every link without settings of its own. */
  public void settings(LinkSettings settings) {
    fabric.settings = settings;
  }

  /** Changes the settings of the link from one node to another. */
  public void settings(NodeId from, NodeId to, LinkSettings settings) {
    link(from, to).settings = settings;
  }

  /** Drops all frames between two nodes, in both directions. Frames in flight are lost too. */
  public void cut(NodeId one, NodeId other) {
    cutOneWay(one, other);
    cutOneWay(other, one);
  }

  /** Drops every frame from {@code from} to {@code to}. */
  public void cutOneWay(NodeId from, NodeId to) {
    link(from, to).cut = true;
  }

  /**
   * Blocks the links between a node and all other nodes known to the simulation. The node does not
   * have to be running yet.
   */
  public void isolate(NodeId node) {
    for (SimulatedNode other : List.copyOf(all)) {
      if (!other.id.equals(node)) {
        cut(node, other.id);
      }
    }
  }

  /**
   * Blocks all links between nodes in different groups. The links of a node that is not in any
   * group are unaffected.
   */
  public void partition(List<List<NodeId>> groups) {
    for (int i = 0; i < groups.size(); i++) {
      for (int j = i + 1; j < groups.size(); j++) {
        for (NodeId one : groups.get(i)) {
          for (NodeId other : groups.get(j)) {
            cut(one, other);
          }
        }
      }
    }
  }

  /** Restores the link between two nodes, in both directions. */
  public void heal(NodeId one, NodeId other) {
    link(one, other).cut = false;
    link(other, one).cut = false;
  }

  /** Restores all links and removes per-link settings. The default settings are unchanged. */
  public void heal() {
    for (SimulatedNode from : all) {
      for (SimulatedNode to : all) {
        Fabric.Link link = fabric.link(from, to);
        link.cut = false;
        link.settings = null;
      }
    }
  }

  private Fabric.Link link(NodeId from, NodeId to) {
    return fabric.link(nodes.apply(from), nodes.apply(to));
  }
}
