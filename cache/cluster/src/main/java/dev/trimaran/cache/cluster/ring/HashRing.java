package dev.trimaran.cache.cluster.ring;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.table.NodeFacts;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The assignment step of consistent hashing: decides which nodes should store each shard of the
 * ring. {@linkplain dev.trimaran.cache.cluster.ring The package} explains the idea with an example.
 *
 * <p>Each plan is derived from the previous plan, so that little data moves:
 *
 * <ol>
 *   <li>Remaining nodes keep their replicas, as far as the zones allow.
 *   <li>The least loaded nodes receive the unassigned replicas.
 *   <li>New nodes take replicas from the most loaded nodes, until no move improves the balance.
 *   <li>Replicas swap the primary role until primaries are balanced too, which moves no data.
 * </ol>
 *
 * <p>Zones take precedence over balance. With two zones and two replicas, a node that is alone in
 * its zone stores everything. A node without a zone counts as a zone of its own.
 */
public final class HashRing {

  private HashRing() {}

  /**
   * Returns the next plan. The result is deterministic, does not depend on the order of {@code
   * nodes}, and does not change if it is planned again.
   *
   * <p>An unsharded cluster has nothing to balance, so its replicas stay where they are. Unassigned
   * replicas go to nodes in the order of their names, preferring zones without a replica.
   *
   * @param before the previous plan; a list may be empty, or name nodes that have left
   * @param nodes the nodes that should store data, with unique names
   * @param copies the replication factor, which includes the primary
   * @return for each shard, {@code min(copies, nodes)} names with the preferred primary first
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
      // Add the nodes of a new cluster one by one. Contiguous shares would pair the nodes, and the
      // failure of one node would double the load of its partner.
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
      Levelling.amongLoaded(draft, new FreeReplicas(draft));
      Levelling.amongAll(draft, new Replicas(draft));
      Levelling.amongAll(draft, new Primaries(draft));
    }
    return draft.names();
  }

  /** Moves a replica to a node that does not store that shard. */
  private static class Replicas implements Levelling.Load {

    final DraftPlan draft;

    Replicas(DraftPlan draft) {
      this.draft = draft;
    }

    @Override
    public int of(int node) {
      return draft.replicasOf(node);
    }

    @Override
    public boolean mayPass(int shard, int place, int receiver) {
      return draft.fits(shard, place, receiver);
    }

    /** The factors are chosen so that each term outweighs all terms after it. */
    @Override
    public int score(int shard, int place, int receiver) {
      int donor = draft.nodeAt(shard, place);
      return 54 * savedTransfers(shard, place, receiver)
          + (place > 0 ? 27 : 0)
          + 9 * draft.neighborsAlike(shard, place, receiver)
          + 3 * draft.neighborsHeld(shard, receiver)
          - draft.neighborsHeld(shard, donor);
    }

    /** Returns 1 if the move saves a data transfer, -1 if it causes one, and otherwise 0. */
    int savedTransfers(int shard, int place, int receiver) {
      return (draft.hasData(shard, receiver) ? 1 : 0)
          - (draft.hasData(shard, draft.nodeAt(shard, place)) ? 1 : 0);
    }

    @Override
    public void pass(int shard, int place, int receiver) {
      draft.put(shard, place, receiver);
    }
  }

  /**
   * Allows only moves that cause no additional transfer, such as those of a removed node's
   * replicas.
   */
  private static final class FreeReplicas extends Replicas {

    FreeReplicas(DraftPlan draft) {
      super(draft);
    }

    @Override
    public boolean mayPass(int shard, int place, int receiver) {
      return savedTransfers(shard, place, receiver) >= 0 && super.mayPass(shard, place, receiver);
    }
  }

  /** Moves the primary role to another replica. */
  private record Primaries(DraftPlan draft) implements Levelling.Load {

    @Override
    public int of(int node) {
      return draft.primariesOf(node);
    }

    @Override
    public boolean mayPass(int shard, int place, int receiver) {
      return place == 0 && draft.placeOf(shard, receiver) > 0;
    }

    /** Minimizes the number of handovers first, and then the number of ranges in CLUSTER SLOTS. */
    @Override
    public int score(int shard, int place, int receiver) {
      int donor = draft.nodeAt(shard, 0);
      int savedHandovers =
          (draft.wasPrimary(shard, receiver) ? 1 : 0) - (draft.wasPrimary(shard, donor) ? 1 : 0);
      return 5 * savedHandovers
          + draft.neighborsLed(shard, receiver)
          - draft.neighborsLed(shard, donor);
    }

    @Override
    public void pass(int shard, int place, int receiver) {
      draft.makePrimary(shard, receiver);
    }
  }
}
