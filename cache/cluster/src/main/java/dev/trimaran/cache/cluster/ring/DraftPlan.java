package dev.trimaran.cache.cluster.ring;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.table.NodeFacts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A mutable plan on which the {@link HashRing} works. Nodes are numbered in the order of their
 * names. Each shard has one <em>place</em> for each replica, and place 0 is the primary.
 */
final class DraftPlan {

  /** Marks an unassigned place, or the absence of a node. */
  static final int NONE = -1;

  private final List<NodeFacts> nodes;

  /** For each node, the number of the first node in its zone. */
  private final int[] zones;

  /** How many replicas of a shard may share a zone with another; 0 if there are enough zones. */
  private final int allowedRepeats;

  private final int totalWeight;

  /** For each shard, the remaining nodes that stored it in the previous plan. */
  private final int[][] earlier;

  /** The node at each place of each shard. No node has two places of one shard. */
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
    for (int shard = 0; shard < assigned.length; shard++) {
      earlier[shard] = numbered(before.get(shard), numbers);
      Arrays.fill(assigned[shard], NONE);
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

  /** Assigns the only shard to its previous nodes, then to other zones, then to any node. */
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
    for (int shard = 0; shard < shards(); shard++) {
      for (int node : earlier[shard]) {
        int open = placeOf(shard, NONE);
        if (open != NONE && fits(shard, open, node)) {
          put(shard, open, node);
        }
      }
    }
    for (int shard = 0; shard < shards(); shard++) {
      for (int place = 0; place < places(); place++) {
        if (assigned[shard][place] == NONE) {
          put(shard, place, bestNodeFor(shard, place));
        }
      }
    }
  }

  /**
   * Returns the least loaded eligible node, preferring one with an adjacent range and spare
   * capacity.
   */
  private int bestNodeFor(int shard, int place) {
    int best = NONE;
    boolean bestExtends = false;
    for (int node = 0; node < nodes(); node++) {
      if (fits(shard, place, node)) {
        boolean hasRoom =
            (replicas[node] + 1L) * totalWeight <= (long) shards() * places() * weight(node);
        boolean extendsRun = hasRoom && neighborsHeld(shard, node) > 0;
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

  private void append(int shard, int node) {
    int open = placeOf(shard, NONE);
    if (open != NONE && placeOf(shard, node) == NONE) {
      put(shard, open, node);
    }
  }

  /**
   * Returns whether a node may take a place without duplicating a node or, if avoidable, a zone.
   */
  boolean fits(int shard, int place, int node) {
    int[] row = assigned[shard];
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
  void put(int shard, int place, int node) {
    int led = place == 0 ? 1 : 0;
    int current = assigned[shard][place];
    if (current != NONE) {
      replicas[current]--;
      primaries[current] -= led;
    }
    assigned[shard][place] = node;
    replicas[node]++;
    primaries[node] += led;
  }

  /** Swaps the places of a replica and the primary. */
  void makePrimary(int shard, int node) {
    put(shard, placeOf(shard, node), assigned[shard][0]);
    put(shard, 0, node);
  }

  int nodes() {
    return zones.length;
  }

  int shards() {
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

  int nodeAt(int shard, int place) {
    return assigned[shard][place];
  }

  /** Returns the place of a node, or {@link #NONE}. */
  int placeOf(int shard, int node) {
    return indexOf(assigned[shard], node);
  }

  /** Returns whether the previous plan assigned this shard to the node. */
  boolean hasData(int shard, int node) {
    return indexOf(earlier[shard], node) != NONE;
  }

  /**
   * Returns whether the node was the primary in the previous plan, or succeeds one that has left.
   */
  boolean wasPrimary(int shard, int node) {
    return indexOf(earlier[shard], node) == 0;
  }

  /** Returns how many of the two adjacent shards a node stores. */
  int neighborsHeld(int shard, int node) {
    return (shard > 0 && placeOf(shard - 1, node) != NONE ? 1 : 0)
        + (shard + 1 < shards() && placeOf(shard + 1, node) != NONE ? 1 : 0);
  }

  /** Returns how many of the two adjacent shards would have the same nodes after a move. */
  int neighborsAlike(int shard, int place, int receiver) {
    int alike = 0;
    for (int adjacent = shard - 1; adjacent <= shard + 1; adjacent += 2) {
      boolean same = adjacent >= 0 && adjacent < shards();
      for (int i = 0; same && i < places(); i++) {
        same = placeOf(adjacent, i == place ? receiver : assigned[shard][i]) != NONE;
      }
      alike += same ? 1 : 0;
    }
    return alike;
  }

  /** Returns how many of the two adjacent shards have this node as their primary. */
  int neighborsLed(int shard, int node) {
    return (shard > 0 && assigned[shard - 1][0] == node ? 1 : 0)
        + (shard + 1 < shards() && assigned[shard + 1][0] == node ? 1 : 0);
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
