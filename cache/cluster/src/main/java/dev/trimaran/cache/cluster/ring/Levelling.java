package dev.trimaran.cache.cluster.ring;

import static dev.trimaran.cache.cluster.ring.DraftPlan.NONE;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * Moves load from the most loaded nodes to the least loaded nodes, one shard at a time.
 *
 * <p>Each step lowers the sum of {@code load * load / weight} over all nodes. The algorithm
 * therefore terminates, with shares proportional to the weights and rounded by the Sainte-Laguë
 * method. If no direct move is possible, load moves along a chain of nodes in which only the two
 * ends change their load. This is an augmenting path, as in bipartite matching.
 */
final class Levelling {

  /** The quantity to balance: replicas or primaries. */
  interface Load {

    /** Returns a node's current load. */
    int of(int node);

    /** Returns whether the node at a place may pass one unit of load to the receiver. */
    boolean mayPass(int shard, int place, int receiver);

    /** Scores a move. Among moves that improve the balance equally, the highest score wins. */
    int score(int shard, int place, int receiver);

    void pass(int shard, int place, int receiver);
  }

  private final DraftPlan draft;
  private final Load load;

  /** For each node, whether its load may still change. */
  private final boolean[] open;

  private Levelling(DraftPlan draft, Load load, boolean[] open) {
    this.draft = draft;
    this.load = load;
    this.open = open;
  }

  /** Balances a load among the nodes that already have some load. */
  static void amongLoaded(DraftPlan draft, Load load) {
    run(draft, load, loaded(draft, load));
  }

  /**
   * Balances a load among all nodes. Nodes without load are added one by one, because together they
   * would take turns and fragment the slot ranges.
   */
  static void amongAll(DraftPlan draft, Load load) {
    boolean[] takesPart = loaded(draft, load);
    for (int node = 0; node < takesPart.length; node++) {
      if (!takesPart[node]) {
        takesPart[node] = true;
        run(draft, load, takesPart);
      }
    }
    run(draft, load, takesPart);
  }

  private static boolean[] loaded(DraftPlan draft, Load load) {
    boolean[] loaded = new boolean[draft.nodes()];
    for (int node = 0; node < loaded.length; node++) {
      loaded[node] = load.of(node) > 0;
    }
    return loaded;
  }

  private static void run(DraftPlan draft, Load load, boolean[] takesPart) {
    Levelling levelling = new Levelling(draft, load, takesPart.clone());
    for (int receiver = levelling.nextReceiver();
        receiver != NONE;
        receiver = levelling.nextReceiver()) {
      if (!levelling.passOne(NONE, receiver)) {
        levelling.passAlongChain(receiver);
      }
    }
  }

  /** Returns the least loaded node if a move to it improves the balance, or else {@code NONE}. */
  private int nextReceiver() {
    int emptiest = NONE;
    int fullest = NONE;
    for (int node = 0; node < open.length; node++) {
      if (open[node]) {
        emptiest = emptiest == NONE || compare(node, 1, emptiest, 1) < 0 ? node : emptiest;
        fullest = fullest == NONE || compare(node, -1, fullest, -1) > 0 ? node : fullest;
      }
    }
    return emptiest != NONE && shouldGive(fullest, emptiest) ? emptiest : NONE;
  }

  private boolean shouldGive(int donor, int receiver) {
    return compare(donor, -1, receiver, 1) > 0;
  }

  /** Compares how much the sum changes by the next unit (+1) or the last unit (-1) of two nodes. */
  private int compare(int node, int unit, int other, int otherUnit) {
    return Integer.compare(
        (2 * load.of(node) + unit) * draft.weight(other),
        (2 * load.of(other) + otherUnit) * draft.weight(node));
  }

  /**
   * Makes the best direct move to a receiver, and returns whether there was one.
   *
   * @param from the donor, or {@code NONE} for the most loaded node that has load to spare
   */
  private boolean passOne(int from, int receiver) {
    int bestShard = NONE;
    int bestPlace = NONE;
    int bestDonor = NONE;
    int bestScore = 0;
    for (int shard = 0; shard < draft.shards(); shard++) {
      for (int place = 0; place < draft.places(); place++) {
        int donor = draft.nodeAt(shard, place);
        int fuller = bestDonor == NONE ? 1 : compare(donor, -1, bestDonor, -1);
        boolean gives = fuller >= 0 && (from == NONE ? shouldGive(donor, receiver) : donor == from);
        if (gives && open[donor] && load.mayPass(shard, place, receiver)) {
          int score = load.score(shard, place, receiver);
          if (fuller > 0 || score > bestScore) {
            bestShard = shard;
            bestPlace = place;
            bestDonor = donor;
            bestScore = score;
          }
        }
      }
    }
    if (bestDonor != NONE) {
      load.pass(bestShard, bestPlace, receiver);
    }
    return bestDonor != NONE;
  }

  /**
   * Searches breadth first for a donor that can reach the receiver through other nodes. The chain
   * is as short as possible, so none of its moves invalidates a later move. If there is no chain,
   * the load of every node that the search has reached is final.
   */
  private void passAlongChain(int receiver) {
    int[] givesTo = new int[open.length];
    Arrays.fill(givesTo, NONE);
    givesTo[receiver] = receiver;
    Queue<Integer> reached = new ArrayDeque<>();
    reached.add(receiver);
    while (!reached.isEmpty()) {
      int donor = reached.remove();
      if (shouldGive(donor, receiver)) {
        for (int node = donor; node != receiver; node = givesTo[node]) {
          Checks.that(
              passOne(node, givesTo[node]),
              "each step of a shortest chain must be able to transfer a shard");
        }
        return;
      }
      reachDonorsOf(donor, givesTo, reached);
    }
    for (int node = 0; node < open.length; node++) {
      open[node] &= givesTo[node] == NONE;
    }
  }

  private void reachDonorsOf(int receiver, int[] givesTo, Queue<Integer> reached) {
    for (int shard = 0; shard < draft.shards(); shard++) {
      for (int place = 0; place < draft.places(); place++) {
        int donor = draft.nodeAt(shard, place);
        if (open[donor] && givesTo[donor] == NONE && load.mayPass(shard, place, receiver)) {
          givesTo[donor] = receiver;
          reached.add(donor);
        }
      }
    }
  }
}
