package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which nodes should hold each virtual node. The virtual nodes are equal and are assigned,
 * not drawn: strategy 3 of Dynamo (DeCandia and others, SOSP 2007, section 6.2).
 *
 * <p>A plan grows out of the one before, so that little data moves:
 *
 * <ol>
 *   <li>Holders that are still there keep their places, as far as the zones allow.
 *   <li>The emptiest nodes fill the open places.
 *   <li>Each new node takes copies from the fullest ones, until no move makes the shares more even.
 *   <li>Holders swap the primary's role until the primaries are even too, which moves no data.
 * </ol>
 *
 * <p>Zones come before shares: where two zones hold two copies, a node that is alone in its zone
 * holds everything. A node without a zone counts as a zone of its own.
 */
public final class Allocator {

  private Allocator() {}

  /**
   * The next plan. It depends on the arguments alone, not on the order of {@code nodes}, and
   * planning again changes nothing.
   *
   * <p>A single virtual node has no shares to even out, so its holders stay wherever they are. Open
   * places go to nodes in the order of their names, first to those in zones without a copy.
   *
   * @param before the holders of each virtual node, the primary first; a list may be empty, or name
   *     nodes that are gone
   * @param nodes all that should have a share, each name once
   * @param copies how many nodes should hold a virtual node, its primary included
   * @return for each virtual node {@code min(copies, nodes)} names, the preferred primary first
   */
  public static List<List<String>> plan(
      List<List<String>> before, Collection<NodeFacts> nodes, int copies) {
    Checks.argument(copies >= 1, "the replication factor must be at least 1, but is " + copies);
    if (nodes.isEmpty() || before.isEmpty()) {
      return Collections.nCopies(before.size(), List.of());
    }
    List<NodeFacts> byName = nodes.stream().sorted(Comparator.comparing(NodeFacts::name)).toList();
    List<List<String>> start = before;
    if (before.size() > 1 && before.stream().allMatch(List::isEmpty)) {
      // A new ring grows node by node. Runs of a full share each would pair the nodes off, and the
      // death of one would double the load of its partner.
      for (int count = 1; count < byName.size(); count++) {
        start = next(start, byName.subList(0, count), copies);
      }
    }
    return next(start, byName, copies);
  }

  private static List<List<String>> next(
      List<List<String>> before, List<NodeFacts> byName, int copies) {
    DraftPlan draft = new DraftPlan(before, byName, Math.min(copies, byName.size()));
    if (before.size() == 1) {
      draft.fillByName();
    } else {
      draft.fillByShare();
      Levelling.amongLoaded(draft, new FreeCopies(draft));
      Levelling.amongAll(draft, new Copies(draft));
      Levelling.amongAll(draft, new Primaries(draft));
    }
    return draft.names();
  }

  /** A holder gives its copy to a node that has none. */
  private static class Copies implements Levelling.Load {

    final DraftPlan draft;

    Copies(DraftPlan draft) {
      this.draft = draft;
    }

    @Override
    public int of(int node) {
      return draft.copiesOf(node);
    }

    @Override
    public boolean mayPass(int vnode, int place, int taker) {
      return draft.fits(vnode, place, taker);
    }

    /** Each term outweighs all that follow it. */
    @Override
    public int appeal(int vnode, int place, int taker) {
      int giver = draft.holder(vnode, place);
      return 54 * savedTransfers(vnode, place, taker)
          + (place > 0 ? 27 : 0)
          + 9 * draft.neighboursAlike(vnode, place, taker)
          + 3 * draft.neighboursHeld(vnode, taker)
          - draft.neighboursHeld(vnode, giver);
    }

    /** 1 if the move spares a transfer of data, -1 if it causes one, else 0. */
    int savedTransfers(int vnode, int place, int taker) {
      return (draft.hasData(vnode, taker) ? 1 : 0)
          - (draft.hasData(vnode, draft.holder(vnode, place)) ? 1 : 0);
    }

    @Override
    public void pass(int vnode, int place, int taker) {
      draft.put(vnode, place, taker);
    }
  }

  /** The moves of copies that cause no further transfer, such as those of a leaver's share. */
  private static final class FreeCopies extends Copies {

    FreeCopies(DraftPlan draft) {
      super(draft);
    }

    @Override
    public boolean mayPass(int vnode, int place, int taker) {
      return savedTransfers(vnode, place, taker) >= 0 && super.mayPass(vnode, place, taker);
    }
  }

  /** A primary gives its role to another holder. */
  private record Primaries(DraftPlan draft) implements Levelling.Load {

    @Override
    public int of(int node) {
      return draft.primariesOf(node);
    }

    @Override
    public boolean mayPass(int vnode, int place, int taker) {
      return place == 0 && draft.placeOf(vnode, taker) > 0;
    }

    /** Few handovers count most, then few ranges in CLUSTER SLOTS. */
    @Override
    public int appeal(int vnode, int place, int taker) {
      int giver = draft.holder(vnode, 0);
      int savedHandovers =
          (draft.wasPrimary(vnode, taker) ? 1 : 0) - (draft.wasPrimary(vnode, giver) ? 1 : 0);
      return 5 * savedHandovers
          + draft.neighboursLed(vnode, taker)
          - draft.neighboursLed(vnode, giver);
    }

    @Override
    public void pass(int vnode, int place, int taker) {
      draft.makePrimary(vnode, taker);
    }
  }
}
