package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes voters out of the table when they leave the table's Raft group. The data of such a node
 * moves first, as with {@code RING REMOVE}, and then the table forgets the node.
 *
 * <p>The table knows nodes by name, and a later member may reuse a name. The caller must therefore
 * read the member list linearizably <em>after</em> it has read the table. Otherwise an old list
 * could remove the later member.
 */
public final class Departures {

  private Departures() {}

  /**
   * Returns the next command to propose, or null if there is nothing to do for now.
   *
   * @param staying the names of the members that may stay in the table
   */
  public static @Nullable TableCommand next(OwnershipTable table, Set<String> staying) {
    for (NodeEntry node : table.nodes().values()) {
      if (!node.facts().voter() || staying.contains(node.name())) {
        continue;
      }
      if (node.hasShare() && !isLastWithShare(table, node)) {
        return new TableCommand.SetState(node.member(), NodeEntry.State.LEAVING);
      }
      if (!node.hasShare() && remaining(table, node) == 0) {
        return new TableCommand.Forget(node.member());
      }
    }
    return null;
  }

  /**
   * Describes the event that a leaving member waits for. Returns null once it has left the table.
   */
  public static @Nullable String waitsFor(OwnershipTable table, String name) {
    NodeEntry node = table.nodes().get(name);
    if (node == null || !node.facts().voter()) {
      return null;
    }
    return isLastWithShare(table, node)
        ? "cache: another node that stores data (see trimaran ring add)"
        : "cache: " + remaining(table, node) + " shards to move";
  }

  private static boolean isLastWithShare(OwnershipTable table, NodeEntry node) {
    return node.hasShare()
        && table.nodes().values().stream().filter(NodeEntry::hasShare).count() == 1;
  }

  /** Counts the shards that are planned on the node, or that may still need its data. */
  private static long remaining(OwnershipTable table, NodeEntry node) {
    return IntStream.range(0, table.rows().size())
        .filter(shard ->
            table.planned(shard).contains(node.name()) || node.isNeededBy(table.row(shard)))
        .count();
  }
}
