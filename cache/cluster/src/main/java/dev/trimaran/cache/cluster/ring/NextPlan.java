package dev.trimaran.cache.cluster.ring;

import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of the {@link HashRing}. Clients wait while it runs, and most changes of the
 * table, such as handovers, do not affect the plan.
 */
public final class NextPlan {

  private record Inputs(List<List<String>> plan, List<NodeFacts> nodes, int copies) {}

  private @Nullable Inputs inputs;
  private List<List<String>> result = List.of();

  /** Returns the plan that a table should have, which may equal its current plan. */
  public List<List<String>> of(OwnershipTable table) {
    List<NodeFacts> sharing =
        table.nodes().values().stream().filter(NodeEntry::hasShare).map(NodeEntry::facts).toList();
    Inputs current = new Inputs(table.plan().value(), sharing, table.shape().copies());
    if (!current.equals(inputs)) {
      inputs = current;
      result = HashRing.plan(current.plan(), sharing, current.copies());
    }
    return result;
  }
}
