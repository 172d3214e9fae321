package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A plan while the {@link Allocator} works on it. Nodes are numbers, in the order of their names.
 * Each virtual node has one place for each copy, and place 0 is the primary's.
 */
final class DraftPlan {

  /** Stands for no node. */
  static final int NONE = -1;

  private final List<NodeFacts> nodes;

  /** By node: the first node of its zone. */
  private final int[] zones;

  /** How many holders of a virtual node may repeat a zone: 0 where there are enough zones. */
  private final int allowedRepeats;

  private final int totalWeight;

  /** By virtual node: those holders of the plan before that are still there. */
  private final int[][] earlier;

  /** By virtual node and place. No node has two places of one virtual node. */
  private final int[][] holders;

  /** By node: how many places it has in {@link #holders}. */
  private final int[] copies;

  /** By node: how many places 0 it has in {@link #holders}. */
  private final int[] primaries;

  /** A draft in which all places are open. */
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
    holders = new int[before.size()][places];
    for (int vnode = 0; vnode < holders.length; vnode++) {
      earlier[vnode] = numbered(before.get(vnode), numbers);
      Arrays.fill(holders[vnode], NONE);
    }
    copies = new int[zones.length];
    primaries = new int[zones.length];
  }

  private static int[] numbered(List<String> names, Map<String, Integer> numbers) {
    return names.stream()
        .mapToInt(name -> numbers.getOrDefault(name, NONE))
        .filter(node -> node != NONE)
        .toArray();
  }

  /** Fills the only virtual node: with its holders, then from other zones, then with anybody. */
  void fillByName() {
    for (int node : earlier[0]) {
      append(0, node);
    }
    for (int node = 0; node < nodes(); node++) {
      int zone = zones[node];
      if (Arrays.stream(holders[0]).noneMatch(holder -> holder != NONE && zones[holder] == zone)) {
        append(0, node);
      }
    }
    for (int node = 0; node < nodes(); node++) {
      append(0, node);
    }
  }

  /** Fills all places: with the holders that the zones allow to stay, then with emptier nodes. */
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
        if (holders[vnode][place] == NONE) {
          put(vnode, place, filler(vnode, place));
        }
      }
    }
  }

  /** The emptiest node that fits; a neighbour comes first while it has less than its share. */
  private int filler(int vnode, int place) {
    int best = NONE;
    boolean bestExtends = false;
    for (int node = 0; node < nodes(); node++) {
      if (fits(vnode, place, node)) {
        boolean hasRoom =
            (copies[node] + 1L) * totalWeight <= (long) vnodes() * places() * weight(node);
        boolean extendsRun = hasRoom && neighboursHeld(vnode, node) > 0;
        if (best == NONE || (extendsRun == bestExtends ? isEmptier(node, best) : extendsRun)) {
          best = node;
          bestExtends = extendsRun;
        }
      }
    }
    return best;
  }

  private boolean isEmptier(int node, int other) {
    return (2 * copies[node] + 1) * weight(other) < (2 * copies[other] + 1) * weight(node);
  }

  private void append(int vnode, int node) {
    int open = placeOf(vnode, NONE);
    if (open != NONE && placeOf(vnode, node) == NONE) {
      put(vnode, open, node);
    }
  }

  /** Whether a node may take a place: it has none there yet, and the zones stay spread. */
  boolean fits(int vnode, int place, int node) {
    int[] row = holders[vnode];
    int repeats = 0;
    for (int i = 0; i < row.length; i++) {
      if (row[i] == node) {
        return false;
      }
      int holder = i == place ? node : row[i];
      for (int j = 0; j < i && holder != NONE; j++) {
        int other = j == place ? node : row[j];
        if (other != NONE && zones[other] == zones[holder]) {
          repeats++;
          break;
        }
      }
    }
    return repeats <= allowedRepeats;
  }

  /** Gives a place to a node, and takes it from its holder. */
  void put(int vnode, int place, int node) {
    int led = place == 0 ? 1 : 0;
    int holder = holders[vnode][place];
    if (holder != NONE) {
      copies[holder]--;
      primaries[holder] -= led;
    }
    holders[vnode][place] = node;
    copies[node]++;
    primaries[node] += led;
  }

  /** A holder swaps places with the primary. */
  void makePrimary(int vnode, int node) {
    put(vnode, placeOf(vnode, node), holders[vnode][0]);
    put(vnode, 0, node);
  }

  int nodes() {
    return zones.length;
  }

  int vnodes() {
    return holders.length;
  }

  int places() {
    return holders[0].length;
  }

  int weight(int node) {
    return nodes.get(node).weight();
  }

  int copiesOf(int node) {
    return copies[node];
  }

  int primariesOf(int node) {
    return primaries[node];
  }

  int holder(int vnode, int place) {
    return holders[vnode][place];
  }

  /** The place of a node, or {@link #NONE}. */
  int placeOf(int vnode, int node) {
    return indexOf(holders[vnode], node);
  }

  /** Whether the plan before gave this virtual node to the node. */
  boolean hasData(int vnode, int node) {
    return indexOf(earlier[vnode], node) != NONE;
  }

  /** Whether the node was primary in the plan before, or takes over from one that is gone. */
  boolean wasPrimary(int vnode, int node) {
    return indexOf(earlier[vnode], node) == 0;
  }

  /** How many of the two virtual nodes beside this one a node holds. */
  int neighboursHeld(int vnode, int node) {
    return (vnode > 0 && placeOf(vnode - 1, node) != NONE ? 1 : 0)
        + (vnode + 1 < vnodes() && placeOf(vnode + 1, node) != NONE ? 1 : 0);
  }

  /** How many of the two beside a virtual node have the holders that it gets by a move. */
  int neighboursAlike(int vnode, int place, int taker) {
    int alike = 0;
    for (int beside = vnode - 1; beside <= vnode + 1; beside += 2) {
      boolean same = beside >= 0 && beside < vnodes();
      for (int i = 0; same && i < places(); i++) {
        same = placeOf(beside, i == place ? taker : holders[vnode][i]) != NONE;
      }
      alike += same ? 1 : 0;
    }
    return alike;
  }

  /** How many of the two virtual nodes beside this one have a node as their primary. */
  int neighboursLed(int vnode, int node) {
    return (vnode > 0 && holders[vnode - 1][0] == node ? 1 : 0)
        + (vnode + 1 < vnodes() && holders[vnode + 1][0] == node ? 1 : 0);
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
    for (int[] row : holders) {
      plan.add(Arrays.stream(row).mapToObj(node -> nodes.get(node).name()).toList());
    }
    return List.copyOf(plan);
  }
}
