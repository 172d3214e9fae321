package dev.trimaran.cache.cluster.table;

import static dev.trimaran.cache.cluster.table.DraftPlan.NONE;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * Moves load from full nodes to empty ones, one virtual node at a time.
 *
 * <p>Each step lowers the sum of {@code load * load / weight} over all nodes. So the steps end, and
 * they end at shares in proportion to the weights, rounded as Sainte-Laguë rounds seats. Where no
 * full node can give to the emptiest directly, load travels along a chain of nodes, of which only
 * the ends change their count: an augmenting path, as in a matching.
 */
final class Levelling {

  /** What is evened out: copies or primaries. */
  interface Load {

    /** How much of it a node has. */
    int of(int node);

    /** Whether the holder of a place may give one unit to the taker. */
    boolean mayPass(int vnode, int place, int taker);

    /** Among moves that even out as much, the one with the greatest appeal is made. */
    int appeal(int vnode, int place, int taker);

    void pass(int vnode, int place, int taker);
  }

  private final DraftPlan draft;
  private final Load load;

  /** By node: whether it takes part, and may still give or take. */
  private final boolean[] open;

  private Levelling(DraftPlan draft, Load load, boolean[] open) {
    this.draft = draft;
    this.load = load;
    this.open = open;
  }

  /** Evens out a load among the nodes that have some of it. */
  static void amongLoaded(DraftPlan draft, Load load) {
    run(draft, load, loaded(draft, load));
  }

  /**
   * Evens out a load among all nodes. Those without any come one by one: together they would take
   * turns, and cut up each other's runs.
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
    for (int taker = levelling.nextTaker(); taker != NONE; taker = levelling.nextTaker()) {
      if (!levelling.passOne(NONE, taker)) {
        levelling.passAlongChain(taker);
      }
    }
  }

  /** The emptiest node, as long as another one is so full that it should give. */
  private int nextTaker() {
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

  private boolean shouldGive(int giver, int taker) {
    return compare(giver, -1, taker, 1) > 0;
  }

  /** Compares how much the sum changes by the next unit (+1) or the last unit (-1) of two nodes. */
  private int compare(int node, int unit, int other, int otherUnit) {
    return Integer.compare(
        (2 * load.of(node) + unit) * draft.weight(other),
        (2 * load.of(other) + otherUnit) * draft.weight(node));
  }

  /**
   * Makes the best direct move to a taker, and returns whether there was one.
   *
   * @param from the giver; {@code NONE} for the fullest of those that should give
   */
  private boolean passOne(int from, int taker) {
    int bestVnode = NONE;
    int bestPlace = NONE;
    int bestGiver = NONE;
    int bestAppeal = 0;
    for (int vnode = 0; vnode < draft.vnodes(); vnode++) {
      for (int place = 0; place < draft.places(); place++) {
        int giver = draft.holder(vnode, place);
        int fuller = bestGiver == NONE ? 1 : compare(giver, -1, bestGiver, -1);
        boolean gives = fuller >= 0 && (from == NONE ? shouldGive(giver, taker) : giver == from);
        if (gives && open[giver] && load.mayPass(vnode, place, taker)) {
          int appeal = load.appeal(vnode, place, taker);
          if (fuller > 0 || appeal > bestAppeal) {
            bestVnode = vnode;
            bestPlace = place;
            bestGiver = giver;
            bestAppeal = appeal;
          }
        }
      }
    }
    if (bestGiver != NONE) {
      load.pass(bestVnode, bestPlace, taker);
    }
    return bestGiver != NONE;
  }

  /**
   * Searches breadth first for a node that should give and can reach the taker through others. The
   * chain is a shortest one, so none of its moves spoils a later one. Where there is no chain, all
   * nodes that the search has reached have their final count.
   */
  private void passAlongChain(int taker) {
    int[] givesTo = new int[open.length];
    Arrays.fill(givesTo, NONE);
    givesTo[taker] = taker;
    Queue<Integer> reached = new ArrayDeque<>();
    reached.add(taker);
    while (!reached.isEmpty()) {
      int giver = reached.remove();
      if (shouldGive(giver, taker)) {
        for (int node = giver; node != taker; node = givesTo[node]) {
          Checks.that(
              passOne(node, givesTo[node]),
              "each step of a shortest chain must be able to transfer a virtual node");
        }
        return;
      }
      reachGiversOf(giver, givesTo, reached);
    }
    for (int node = 0; node < open.length; node++) {
      open[node] &= givesTo[node] == NONE;
    }
  }

  private void reachGiversOf(int taker, int[] givesTo, Queue<Integer> reached) {
    for (int vnode = 0; vnode < draft.vnodes(); vnode++) {
      for (int place = 0; place < draft.places(); place++) {
        int giver = draft.holder(vnode, place);
        if (open[giver] && givesTo[giver] == NONE && load.mayPass(vnode, place, taker)) {
          givesTo[giver] = taker;
          reached.add(giver);
        }
      }
    }
  }
}
