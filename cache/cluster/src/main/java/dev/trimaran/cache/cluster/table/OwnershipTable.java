package dev.trimaran.cache.cluster.table;

import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster and the assignment of shards to them. A table is immutable.
 *
 * @param version increases with each command that changes anything
 * @param id a random number that identifies the cluster; 0 until the first node has joined
 * @param lastRun the highest incarnation number assigned so far
 * @param rows the row of each shard
 * @param plan for each shard, the nodes that should store it, with the primary first
 * @param definitions cluster-wide state other than keys, such as users and function libraries
 */
public record OwnershipTable(
    long version,
    long id,
    ClusterShape shape,
    int lastRun,
    SortedMap<String, NodeEntry> nodes,
    List<Row> rows,
    Numbered<List<List<String>>> plan,
    Numbered<SortedMap<String, String>> definitions) {

  /** A value with the number of times that it has been set, for compare-and-set. */
  public record Numbered<T>(long number, T value) {}

  /** The table before the first node has joined. */
  public static final OwnershipTable EMPTY = first(0, 0, new ClusterShape(new Slots(1), 1, 1));

  /**
   * The jump of the version when an unsharded cluster is converted. Every frame has its sender's
   * version, and thereby shows which shards its numbers refer to.
   */
  private static final long CONVERSION_STEP = 1_000_000_000_000_000L;

  /** Returns whether a table with this version is that of a cluster that was once unsharded. */
  public static boolean isConverted(long version) {
    return version >= CONVERSION_STEP;
  }

  private static OwnershipTable first(long version, long id, ClusterShape shape) {
    return new OwnershipTable(
        version,
        id,
        shape,
        0,
        Collections.emptySortedMap(),
        Collections.nCopies(shape.shards(), Row.FIRST),
        new Numbered<>(0, Collections.nCopies(shape.shards(), List.of())),
        new Numbered<>(0, Collections.emptySortedMap()));
  }

  public Row row(int shard) {
    return rows.get(shard);
  }

  /** Returns the nodes that should store a shard, with the preferred primary first. */
  public List<String> planned(int shard) {
    return plan.value().get(shard);
  }

  /** Returns a member's node, or null if the node has restarted or was declared lost. */
  public @Nullable NodeEntry running(Member member) {
    NodeEntry node = nodes.get(member.node());
    return node != null && node.run() == member.run() && node.state() != NodeEntry.State.LOST
        ? node
        : null;
  }

  /** Returns whether a member is in the in-sync replica set of any shard. */
  public boolean isInAnySet(Member member) {
    return rows.stream().anyMatch(row -> row.inSync().contains(member));
  }

  /** Returns the table after a command, which is this table if the command changes nothing. */
  public OwnershipTable apply(TableCommand command) {
    return switch (command) {
      case TableCommand.Join join ->
          (id == 0 ? first(version, join.nonce() | 1, join.shape()) : this).join(join);
      case TableCommand.SetRows set -> setRows(set.rows());
      case TableCommand.SetState(Member member, NodeEntry.State state) -> {
        NodeEntry node = nodes.get(member.node());
        yield node == null || node.run() != member.run() || !mayBecome(node.state(), state)
            ? this
            : withNode(member.node(), node.with(state), lastRun);
      }
      case TableCommand.Forget(Member member) -> forget(member);
      case TableCommand.SetPlan set -> setPlan(set, shape);
      case TableCommand.SetReplicationFactor set ->
          set.lastRun() == lastRun
              ? setPlan(set.plan(), new ClusterShape(shape.slots(), set.copies(), shape.founders()))
              : this;
      case TableCommand.SetShards set -> setShards(set);
      case TableCommand.Define define -> define(define);
      case TableCommand.Recover(String survivor) -> Recovery.of(this, survivor);
    };
  }

  private OwnershipTable setPlan(TableCommand.SetPlan set, ClusterShape next) {
    if (set.previous() != plan.number() || set.holders().size() != rows.size()) {
      return this;
    }
    var planned = new Numbered<>(set.previous() + 1, set.holders());
    return new OwnershipTable(version + 1, id, next, lastRun, nodes, rows, planned, definitions);
  }

  private OwnershipTable setShards(TableCommand.SetShards set) {
    OwnershipTable next = setRows(new TreeMap<>(Map.of(0, set.row())));
    if (next.version == version || shape.slots().isSharded() || set.lastRun() != lastRun) {
      return next;
    }
    int shards = set.slots().shards();
    return new OwnershipTable(
        next.version + CONVERSION_STEP,
        id,
        shape.with(set.slots()),
        lastRun,
        nodes,
        Collections.nCopies(shards, set.row()),
        new Numbered<>(plan.number() + 1, Collections.nCopies(shards, planned(0))),
        definitions);
  }

  private static boolean mayBecome(NodeEntry.State before, NodeEntry.State next) {
    return switch (next) {
      case ACTIVE -> before == NodeEntry.State.LEAVING;
      case STOPPING -> before == NodeEntry.State.ACTIVE;
      case LEAVING -> before == NodeEntry.State.ACTIVE || before == NodeEntry.State.STOPPING;
      case LOST -> before != NodeEntry.State.LOST;
    };
  }

  /**
   * Returns the incarnation number that a node must send to join. A new non-voter sends the highest
   * number of any node, so that a late duplicate of its command cannot undo its removal.
   */
  public int previousRun(NodeFacts joining) {
    NodeEntry before = nodes.get(joining.name());
    return before != null ? before.run() : joining.voter() ? 0 : lastRun;
  }

  private OwnershipTable join(TableCommand.Join join) {
    NodeEntry before = nodes.get(join.facts().name());
    boolean fits =
        join.shape().slots().equals(shape.slots())
            && join.previousRun() == previousRun(join.facts());
    if (!fits) {
      return this;
    }
    boolean leaves = before != null && before.state() == NodeEntry.State.LEAVING;
    NodeEntry.State state = leaves ? NodeEntry.State.LEAVING : NodeEntry.State.ACTIVE;
    return withNode(
        join.facts().name(),
        new NodeEntry(join.facts(), lastRun + 1, join.nonce(), state),
        lastRun + 1);
  }

  private OwnershipTable forget(Member member) {
    NodeEntry node = nodes.get(member.node());
    boolean isFree =
        node != null && node.run() == member.run() && !node.hasShare() && !isInAnySet(member);
    return isFree ? withNode(member.node(), null, lastRun) : this;
  }

  private OwnershipTable withNode(String name, @Nullable NodeEntry node, int run) {
    SortedMap<String, NodeEntry> next = new TreeMap<>(nodes);
    if (node == null) {
      next.remove(name);
    } else {
      next.put(name, node);
    }
    return new OwnershipTable(
        version + 1,
        id,
        shape,
        run,
        Collections.unmodifiableSortedMap(next),
        rows,
        plan,
        definitions);
  }

  private OwnershipTable setRows(SortedMap<Integer, Row> changes) {
    List<Row> next = new ArrayList<>(rows);
    changes.forEach((shard, row) -> {
      if (shard < next.size() && row.version() == next.get(shard).version() + 1) {
        next.set(shard, row);
      }
    });
    return next.equals(rows)
        ? this
        : new OwnershipTable(
            version + 1, id, shape, lastRun, nodes, List.copyOf(next), plan, definitions);
  }

  private OwnershipTable define(TableCommand.Define define) {
    if (define.previous() != definitions.number()) {
      return this;
    }
    SortedMap<String, String> next = new TreeMap<>(definitions.value());
    next.putAll(define.changes());
    next.values().removeIf(String::isEmpty);
    return new OwnershipTable(
        version + 1,
        id,
        shape,
        lastRun,
        nodes,
        rows,
        plan,
        new Numbered<>(define.previous() + 1, Collections.unmodifiableSortedMap(next)));
  }
}
