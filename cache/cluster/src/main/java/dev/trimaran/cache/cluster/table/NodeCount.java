package dev.trimaran.cache.cluster.table;

import java.util.List;
import java.util.Set;

/**
 * Compares the number of nodes that store data with the number of replicas that each shard needs.
 *
 * @param nodes includes nodes that are down, because they are expected back
 * @param minimum the highest {@code min-copies} that these nodes have reported
 */
public record NodeCount(int nodes, int minimum, int factor) {

  /** Counts the given nodes, which need not be in the table yet. */
  public static NodeCount of(OwnershipTable table, List<NodeFacts> nodes, int factor) {
    int minimum =
        table.nodes().values().stream()
            .filter(node -> nodes.contains(node.facts()))
            .mapToInt(node -> FailoverRecords.minCopies(table, node.member()))
            .max()
            .orElse(0);
    return new NodeCount(nodes.size(), minimum, factor);
  }

  /** Counts the nodes that store data once the named nodes have left. */
  public static NodeCount without(OwnershipTable table, Set<String> leaving) {
    List<NodeFacts> remaining =
        table.nodes().values().stream()
            .filter(node -> node.hasShare() && !leaving.contains(node.name()))
            .map(NodeEntry::facts)
            .toList();
    return of(table, remaining, table.shape().copies());
  }

  public boolean isBelowMinimum() {
    return nodes < minimum;
  }

  /** Returns the error for the removal of a running node, if {@link #isBelowMinimum} holds. */
  public String rejection(String name) {
    return ("removing %s would leave fewer cache nodes (%s) than --cache-min-copies (%s), so writes"
            + " would be rejected; first add a node, or restart the nodes with a lower minimum")
        .formatted(name, nodes, minimum);
  }

  /** Describes the effect of having too few nodes, or returns an empty string. */
  public String warning() {
    if (isBelowMinimum()) {
      return ("with fewer cache nodes (%s) than --cache-min-copies (%s), writes are rejected; add a"
              + " node, or restart the nodes with a lower minimum")
          .formatted(nodes, minimum);
    }
    return nodes == 0 || nodes >= factor
        ? ""
        : ("with fewer cache nodes (%s) than the replication factor (%s), every shard is"
                + " under-replicated; add a node, or run: trimaran ring replication-factor %s")
            .formatted(nodes, factor, nodes);
  }
}
