package dev.trimaran.cache.cluster.table;

import java.util.List;
import java.util.SortedMap;

/** A change of the ownership table. Each is harmless when it comes twice, or late. */
public sealed interface TableCommand {

  /**
   * A process has started, and gets a run id. The first of all gives the cluster its shape and id.
   *
   * @param previousRun {@link OwnershipTable#previousRun}; else nothing happens
   */
  record Join(NodeFacts facts, long nonce, int previousRun, RingShape shape)
      implements TableCommand {}

  /** New rows by virtual node. Each is set if it is the next version of its row, or else not. */
  record SetRows(SortedMap<Integer, Row> rows) implements TableCommand {}

  /** Sets the state of a node, unless it has started again since. */
  record SetState(Member member, RingNode.State state) implements TableCommand {}

  /** Removes a node that is in no set and has no share. */
  record Forget(Member member) implements TableCommand {}

  /**
   * Sets which nodes should hold each virtual node.
   *
   * @param previous the number of the plan that this one replaces; else nothing happens
   */
  record SetPlan(long previous, List<List<String>> holders) implements TableCommand {}

  /**
   * Sets and removes definitions.
   *
   * @param previous the number of the definitions that these change; else nothing happens
   * @param changes an empty text removes
   */
  record Define(long previous, SortedMap<String, String> changes) implements TableCommand {}
}
