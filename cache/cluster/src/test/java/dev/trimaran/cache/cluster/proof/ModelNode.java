package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.table.Member;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one process.
 *
 * @param isComplete false from the beginning of a resync to its end
 * @param promised the minimum epoch that the node accepts; never decreases
 * @param resync the latest resync that it has begun in the promised epoch, or 0
 * @param primary the node's state while it acts as primary of the promised epoch
 */
record ModelNode(
    Member member,
    ModelLog log,
    boolean isComplete,
    int promised,
    int resync,
    @Nullable ModelPrimary primary) {

  /** Nodes are called A, B, C and so on. */
  static Member member(int index, int run) {
    return new Member(String.valueOf((char) ('A' + index)).intern(), run);
  }

  static int index(Member member) {
    return member.node().charAt(0) - 'A';
  }

  static ModelNode started(Member member) {
    return new ModelNode(member, ModelLog.EMPTY, true, 0, 0, null);
  }

  /** A later epoch ends this node's role as primary and resets the resync numbers. */
  ModelNode promise(int epoch) {
    return epoch <= promised ? this : new ModelNode(member, log, isComplete, epoch, 0, null);
  }

  ModelNode with(ModelLog next) {
    return new ModelNode(member, next, isComplete, promised, resync, primary);
  }

  ModelNode with(ModelPrimary next) {
    return new ModelNode(member, log, isComplete, promised, resync, next);
  }

  ModelNode deposed() {
    return new ModelNode(member, log, isComplete, promised, resync, null);
  }

  ModelNode resyncBegun(int number) {
    return new ModelNode(member, ModelLog.EMPTY, false, promised, number, primary);
  }

  ModelNode resyncEnded(ModelLog contents) {
    return new ModelNode(member, contents, true, promised, resync, primary);
  }

  @Override
  public int hashCode() {
    return ModelValues.hash(member, log, isComplete, promised, resync, primary);
  }

  @Override
  public String toString() {
    return member.toString();
  }
}
