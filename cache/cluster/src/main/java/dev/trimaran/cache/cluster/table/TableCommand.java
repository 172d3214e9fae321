package dev.trimaran.cache.cluster.table;

import dev.trimaran.cache.core.model.Slots;
import java.util.List;
import java.util.SortedMap;

/** A change of the ownership table. A duplicate or late command has no effect. */
public sealed interface TableCommand {

  /**
   * Assigns an incarnation number to a new process. The first join also sets the cluster's shape
   * and ID.
   *
   * @param previousRun must equal {@link OwnershipTable#previousRun}, or the command is ignored
   */
  record Join(NodeFacts facts, long nonce, int previousRun, ClusterShape shape)
      implements TableCommand {}

  /** Replaces rows by shard. Each row is accepted only if it has the next row version. */
  record SetRows(SortedMap<Integer, Row> rows) implements TableCommand {}

  /** Sets the state of a node, unless the node has restarted since. */
  record SetState(Member member, NodeEntry.State state) implements TableCommand {}

  /** Removes a node that is in no in-sync replica set and has no share of the data. */
  record Forget(Member member) implements TableCommand {}

  /**
   * Sets the nodes that should store each shard.
   *
   * @param previous must equal the number of the current plan, or the command is ignored
   */
  record SetPlan(long previous, List<List<String>> holders) implements TableCommand {}

  /**
   * Sets the replication factor together with the plan for it.
   *
   * @param lastRun must equal the table's, or the command is ignored, because a node that has
   *     started since the proposal may need another factor
   */
  record SetReplicationFactor(int copies, int lastRun, SetPlan plan) implements TableCommand {}

  /**
   * Continues with one voter after the loss of a majority, and declares all other nodes lost. Only
   * an offline recovery writes this command. Repeating it before the survivor starts is harmless.
   */
  record Recover(String survivor) implements TableCommand {}

  /**
   * Sets and removes definitions.
   *
   * @param previous must equal the number of the current definitions, or the command is ignored
   * @param changes the new values by name; an empty value removes the definition
   */
  record Define(long previous, SortedMap<String, String> changes) implements TableCommand {}

  /**
   * Begins the next epoch of an unsharded cluster, and divides its only row and its plan into equal
   * ones. Only the primary proposes this command.
   *
   * @param lastRun must equal the table's, because a node that has started since the checks may run
   *     an older release. Otherwise only the row is set, so that the primary serves again
   * @param row is accepted as in {@link SetRows}
   */
  record SetShards(Slots slots, int lastRun, Row row) implements TableCommand {}
}
