package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mutable plan on which the {@link Allocator} works. Nodes are numbered in the order of their
 * names. Each virtual node has one <em>place</em> for each replica, and place 0 is the primary.
 */
final class DraftPlan {

  /** Marks an unassigned place, or the absence of a node. */
  static final int NONE = -1;

  private final List<NodeFacts> nodes;

  /** For each node, the number of the first node in its zone. */
  private final int[] zones;

  /**
   * How many replicas of a virtual node may share a zone with another; 0 if there are enough zones.
   */
  private final int allowedRepeats;

  private final int totalWeight;

  /** For each virtual node, the remaining nodes that stored it in the previous plan. */
  private final int[][] earlier;

  /** The node at each place of each virtual node. No node has two places of one virtual node. */
  private final int[][] assigned;

  /** For each node, the number of replicas that it has in {@link #assigned}. */
  private final int[] replicas;

  /** For each node, the number of primaries that it has in {@link #assigned}. */
  private final int[] primaries;

  /** Creates a draft in which all places are unassigned. */
  DraftPlan(List<List<String>> before, List<NodeFacts> nodes, int places) {
    this.nodes = nodes;
    Map<String, Integer> numbers = new HashMap<>();
    Map<String, Integer> firstOfZone = new HashMap<>();
    zones = new int[nodes.size()];
    for (int node = 0; node < zones.length; node++) {
      NodeFacts facts = nodes.get(node);
      Checks.argument(
          numbers.put(facts.name(), node) == null, "duplicate node name " + facts.name());
      zones[node] =
          facts.zone().isEmpty() ? node : firstOfZone.merge(facts.zone(), node, Math::min);
    }
    allowedRepeats = Math.max(0, places - (int) Arrays.stream(zones).distinct().count());
    totalWeight = nodes.stream().mapToInt(NodeFacts::weight).sum();
    earlier = new int[before.size()][];
    assigned = new int[before.size()][places];
    for (int vnode = 0; vnode < assigned.length; vnode++) {
      earlier[vnode] = numbered(before.get(vnode), numbers);
      Arrays.fill(assigned[vnode], NONE);
    }
    replicas = new int[zones.length];
    primaries = new int[zones.length];
  }

  private static int[] numbered(List<String> names, Map<String, Integer> numbers) {
    return names.stream()
        .mapToInt(name -> numbers.getOrDefault(name, NONE))
        .filter(node -> node != NONE)
        .toArray();
  }

  /** Assigns the only virtual node to its previous nodes, then to other zones, then to any node. */
  void fillByName() {
    for (int node : earlier[0]) {
      append(0, node);
    }
    for (int node = 0; node < nodes(); node++) {
      int zone = zones[node];
      if (Arrays.stream(assigned[0])
          .noneMatch(current -> current != NONE && zones[current] == zone)) {
        append(0, node);
      }
    }
    for (int node = 0; node < nodes(); node++) {
      append(0, node);
    }
  }

  /**
   * Assigns all places, first to previous nodes as the zones allow, then to the least loaded nodes.
   */
  void fillByShare() {
    for (int vnode = 0; vnode < vnodes(); vnode++) {
      for (int node : earlier[vnode]) {
        int open = placeOf(vnode, NONE);
        if (open != NONE && fits(vnode, open, node)) {
          put(vnode, open, node);
        }
      }
    }
    for (int vnode = 0; vnode < vnodes(); vnode++) {
      for (int place = 0; place < places(); place++) {
        if (assigned[vnode][place] == NONE) {
          put(vnode, place, bestNodeFor(vnode, place));
        }
      }
    }
  }

  /**
   * Returns the least loaded eligible node, preferring one with an adjacent range and spare
   * capacity.
   */
  private int bestNodeFor(int vnode, int place) {
    int best = NONE;
    boolean bestExtends = false;
    for (int node = 0; node < nodes(); node++) {
      if (fits(vnode, place, node)) {
        boolean hasRoom =
            (replicas[node] + 1L) * totalWeight <= (long) vnodes() * places() * weight(node);
        boolean extendsRun = hasRoom && neighborsHeld(vnode, node) > 0;
        if (best == NONE || (extendsRun == bestExtends ? isEmptier(node, best) : extendsRun)) {
          best = node;
          bestExtends = extendsRun;
        }
      }
    }
    return best;
  }

  private boolean isEmptier(int node, int other) {
    return (2 * replicas[node] + 1) * weight(other) < (2 * replicas[other] + 1) * weight(node);
  }

  private void append(int vnode, int node) {
    int open = placeOf(vnode, NONE);
    if (open != NONE && placeOf(vnode, node) == NONE) {
      put(vnode, open, node);
    }
  }

  /**
   * Returns whether a node may take a place without duplicating a node or, if avoidable, a zone.
   */
  boolean fits(int vnode, int place, int node) {
    int[] row = assigned[vnode];
    int repeats = 0;
    for (int i = 0; i < row.length; i++) {
      if (row[i] == node) {
        return false;
      }
      int current = i == place ? node : row[i];
      for (int j = 0; j < i && current != NONE; j++) {
        int other = j == place ? node : row[j];
        if (other != NONE && zones[other] == zones[current]) {
          repeats++;
          break;
        }
      }
    }
    return repeats <= allowedRepeats;
  }

  /** Assigns a place to a node, replacing the current node if there is one. */
  void put(int vnode, int place, int node) {
    int led = place == 0 ? 1 : 0;
    int current = assigned[vnode][place];
    if (current != NONE) {
      replicas[current]--;
      primaries[current] -= led;
    }
    assigned[vnode][place] = node;
    replicas[node]++;
    primaries[node] += led;
  }

  /** Swaps the places of a replica and the primary. */
  void makePrimary(int vnode, int node) {
    put(vnode, placeOf(vnode, node), assigned[vnode][0]);
    put(vnode, 0, node);
  }

  int nodes() {
    return zones.length;
  }

  int vnodes() {
    return assigned.length;
  }

  int places() {
    return assigned[0].length;
  }

  int weight(int node) {
    return nodes.get(node).weight();
  }

  int replicasOf(int node) {
    return replicas[node];
  }

  int primariesOf(int node) {
    return primaries[node];
  }

  int nodeAt(int vnode, int place) {
    return assigned[vnode][place];
  }

  /** Returns the place of a node, or {@link #NONE}. */
  int placeOf(int vnode, int node) {
    return indexOf(assigned[vnode], node);
  }

  /** Returns whether the previous plan assigned this virtual node to the node. */
  boolean hasData(int vnode, int node) {
    return indexOf(earlier[vnode], node) != NONE;
  }

  /**
   * Returns whether the node was the primary in the previous plan, or succeeds one that has left.
   */
  boolean wasPrimary(int vnode, int node) {
    return indexOf(earlier[vnode], node) == 0;
  }

  /** Returns how many of the two adjacent virtual nodes a node stores. */
  int neighborsHeld(int vnode, int node) {
    return (vnode > 0 && placeOf(vnode - 1, node) != NONE ? 1 : 0)
        + (vnode + 1 < vnodes() && placeOf(vnode + 1, node) != NONE ? 1 : 0);
  }

  /** Returns how many of the two adjacent virtual nodes would have the same nodes after a move. */
  int neighborsAlike(int vnode, int place, int receiver) {
    int alike = 0;
    for (int adjacent = vnode - 1; adjacent <= vnode + 1; adjacent += 2) {
      boolean same = adjacent >= 0 && adjacent < vnodes();
      for (int i = 0; same && i < places(); i++) {
        same = placeOf(adjacent, i == place ? receiver : assigned[vnode][i]) != NONE;
      }
      alike += same ? 1 : 0;
    }
    return alike;
  }

  /** Returns how many of the two adjacent virtual nodes have this node as their primary. */
  int neighborsLed(int vnode, int node) {
    return (vnode > 0 && assigned[vnode - 1][0] == node ? 1 : 0)
        + (vnode + 1 < vnodes() && assigned[vnode + 1][0] == node ? 1 : 0);
  }

  private static int indexOf(int[] row, int node) {
    for (int i = 0; i < row.length; i++) {
      if (row[i] == node) {
        return i;
      }
    }
    return NONE;
  }

  List<List<String>> names() {
    List<List<String>> plan = new ArrayList<>();
    for (int[] row : assigned) {
      plan.add(Arrays.stream(row).mapToObj(node -> nodes.get(node).name()).toList());
    }
    return List.copyOf(plan);
  }
}
