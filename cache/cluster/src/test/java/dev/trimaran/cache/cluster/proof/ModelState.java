package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Counts;
import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.List;

/**
 * A state of the whole system.
 *
 * @param delayed frames in the network; a frame that never arrives is lost
 */
record ModelState(
    Table table, List<ModelNode> nodes, List<ModelFrame> delayed, Seen seen, Counts counts) {

  /**
   * The shard's row, with the pending proposals and fences. A new row cancels both, because each
   * command compares the version of the row.
   *
   * @param proposals rows that primaries have proposed
   * @param fenced by node: the version that its member has reported to the controller, or {@link
   *     #SILENT}
   */
  record Table(Row row, List<Row> proposals, List<Long> fenced) {

    static final long SILENT = -1;

    @Override
    public int hashCode() {
      return ModelValues.hash(row, proposals, ModelValues.hash(fenced.toArray()));
    }
  }

  /** The results that clients have observed. Only the invariants read them. */
  record Seen(List<Reply> replies, boolean hasStaleRead) {}

  /** The first acknowledgement of a write. */
  record Reply(int write, int epoch, Member primary) {}

  Row row() {
    return table.row();
  }

  /** The process that runs now on the node of a member; it may be a later incarnation. */
  ModelNode node(Member member) {
    return nodes.get(ModelNode.index(member));
  }

  boolean isRunning(Member member) {
    return node(member).member().equals(member);
  }

  ModelState with(ModelNode node) {
    List<ModelNode> next = ModelValues.with(nodes, ModelNode.index(node.member()), node);
    return new ModelState(table, next, delayed, seen, counts);
  }

  ModelState with(Table next) {
    return new ModelState(next, nodes, delayed, seen, counts);
  }

  ModelState with(Seen next) {
    return new ModelState(table, nodes, delayed, next, counts);
  }

  ModelState withDelayed(List<ModelFrame> next) {
    return new ModelState(table, nodes, next, seen, counts);
  }

  ModelState counting(Event event) {
    return new ModelState(table, nodes, delayed, seen, counts.plus(event, 1));
  }

  /** Commits a row to the table. */
  ModelState withRow(Row next) {
    return with(new Table(next, List.of(), nodes.stream().map(_ -> Table.SILENT).toList()));
  }

  /** Adds a primary's proposal, unless it is a duplicate or is based on an outdated row. */
  ModelState proposing(Row next) {
    return next.version() != row().version() + 1 || table.proposals().contains(next)
        ? this
        : with(new Table(row(), ModelValues.plus(table.proposals(), next), table.fenced()));
  }

  /** Whether a log contains each write that a client has seen acknowledged. */
  boolean allAcknowledgedIsIn(ModelLog log) {
    return seen.replies().stream().allMatch(reply -> log.hasWrite(reply.write()));
  }

  @Override
  public int hashCode() {
    return ModelValues.hash(table, ModelValues.hash(nodes.toArray()), delayed, seen, counts);
  }
}
