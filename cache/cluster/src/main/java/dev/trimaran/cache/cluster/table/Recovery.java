package dev.trimaran.cache.cluster.table;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies {@link TableCommand.Recover}. The survivor's table may be older than the table that the
 * lost majority last used, so every counter jumps past any value that the lost table can have had.
 * Otherwise one epoch could have two primaries, and nodes would ignore the table as outdated.
 *
 * <p>Unlike a new table, the recovered table keeps the cluster's ID and definitions. The survivor
 * therefore keeps its replicas, and the cache's users and passwords stay in force.
 */
final class Recovery {

  /** The jump of epochs and incarnation numbers. A version has room for 800 such jumps. */
  private static final int STEP = 10_000;

  /** The jump of the versions of the table, its rows, its plan and its definitions. */
  private static final long VERSION_STEP = 1L << 32;

  private Recovery() {}

  static OwnershipTable of(OwnershipTable table, String survivor) {
    if (table.id() == 0) {
      return table;
    }
    SortedMap<String, NodeEntry> nodes = new TreeMap<>(table.nodes());
    nodes.replaceAll((name, node) ->
        node.with(name.equals(survivor) ? NodeEntry.State.ACTIVE : NodeEntry.State.LOST));
    List<Row> rows = table.rows().stream().map(Recovery::jump).toList();
    return new OwnershipTable(
        table.version() + VERSION_STEP,
        table.id(),
        new ClusterShape(table.shape().slots(), table.shape().copies(), 1),
        table.lastRun() + STEP,
        Collections.unmodifiableSortedMap(nodes),
        rows,
        jump(table.plan()),
        jump(table.definitions()));
  }

  /** No running node is the primary of the result, so a failover chooses the best replica. */
  private static Row jump(Row row) {
    List<Member> inSync = row.epoch() == 0 ? List.of(Member.NOBODY) : row.inSync();
    return new Row(row.version() + VERSION_STEP, row.epoch() + STEP, row.primary(), inSync);
  }

  private static <T> OwnershipTable.Numbered<T> jump(OwnershipTable.Numbered<T> numbered) {
    return new OwnershipTable.Numbered<>(numbered.number() + VERSION_STEP, numbered.value());
  }
}
