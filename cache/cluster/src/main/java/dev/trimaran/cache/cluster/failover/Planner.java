package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.ring.NextPlan;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Updates the placement plan when nodes join or leave, and removes nodes that have left. */
final class Planner {

  private final NextPlan nextPlan = new NextPlan();

  /** The version of the last table that needed no change. */
  private long settledVersion;

  /**
   * Returns the next command to propose, or null if the table needs no change.
   *
   * @param awaitsFounders whether the first plan waits for all founding nodes, so that no data has
   *     to move right after the cluster has formed
   */
  @Nullable TableCommand next(OwnershipTable table, boolean awaitsFounders) {
    boolean isForming =
        table.plan().number() == 0 && table.nodes().size() < table.shape().founders();
    if (settledVersion == table.version() || (isForming && awaitsFounders)) {
      return null;
    }
    List<List<String>> plan = nextPlan.of(table);
    if (table.nodes().values().stream().anyMatch(NodeEntry::hasShare)
        && !plan.equals(table.plan().value())) {
      return new TableCommand.SetPlan(table.plan().number(), plan);
    }
    for (NodeEntry node : table.nodes().values()) {
      if (!node.hasShare()
          && !node.facts().voter()
          && table.rows().stream().noneMatch(node::isNeededBy)) {
        return new TableCommand.Forget(node.member());
      }
    }
    settledVersion = table.version();
    return null;
  }

  boolean isSettled(OwnershipTable table) {
    return settledVersion == table.version();
  }
}
