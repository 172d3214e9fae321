package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a primary for one epoch.
 *
 * @param row the latest row that the primary has read; the table may have a newer row
 * @param asked the proposed set of in-sync replicas, or the row's set if no change is pending
 * @param handsOver whether it has proposed a handover
 * @param barrier the position of its barrier
 * @param acknowledged the position up to which it has answered clients; never decreases
 * @param replicas the replication progress of each node
 * @param read the READ QUORUM that waits for its round
 */
record ModelPrimary(
    Row row,
    List<Member> asked,
    boolean handsOver,
    int barrier,
    int acknowledged,
    List<Replica> replicas,
    @Nullable Read read) {

  /**
   * The primary's view of another node.
   *
   * @param run the latest incarnation that it knows of that node
   * @param position the position that this incarnation has acknowledged since the resync
   * @param resync the number of the latest resync that the primary has begun there, or 0
   */
  record Replica(int run, int position, int resync) {
    static final Replica UNKNOWN = new Replica(0, 0, 0);

    @Override
    public int hashCode() {
      return ModelValues.hash(run, position, resync);
    }
  }

  /**
   * @param position the reply depends on all effects up to this position
   * @param answered the members that have answered the round, sorted
   * @param isStale whether the reply lacks a write that was acknowledged before the read began;
   *     read only by the invariant, never by a node
   */
  record Read(int position, List<Member> answered, boolean isStale) {}

  static ModelPrimary begin(Row row, int barrier, int nodes) {
    List<Replica> replicas = Collections.nCopies(nodes, Replica.UNKNOWN);
    return new ModelPrimary(row, row.inSync(), false, barrier, 0, replicas, null);
  }

  int epoch() {
    return row.epoch();
  }

  /** Whether the primary has made a proposal whose outcome it has not read yet. */
  boolean isAsking() {
    return handsOver || !asked.equals(row.inSync());
  }

  boolean isInEitherSet(Member member) {
    return row.inSync().contains(member) || asked.contains(member);
  }

  /** The known state of an incarnation. A new incarnation inherits no data from an earlier one. */
  Replica replica(Member member) {
    Replica replica = replicas.get(ModelNode.index(member));
    return replica.run() < member.run() ? new Replica(member.run(), 0, 0) : replica;
  }

  ModelPrimary with(Member member, Replica replica) {
    List<Replica> next = ModelValues.with(replicas, ModelNode.index(member), replica);
    return new ModelPrimary(row, asked, handsOver, barrier, acknowledged, next, read);
  }

  ModelPrimary withRead(@Nullable Read next) {
    return new ModelPrimary(row, asked, handsOver, barrier, acknowledged, replicas, next);
  }

  ModelPrimary acknowledgedUpTo(int position) {
    return new ModelPrimary(row, asked, handsOver, barrier, position, replicas, read);
  }

  ModelPrimary askingFor(List<Member> set) {
    return new ModelPrimary(row, set, handsOver, barrier, acknowledged, replicas, read);
  }

  ModelPrimary handingOver(boolean does) {
    return new ModelPrimary(row, asked, does, barrier, acknowledged, replicas, read);
  }

  /** A newer row of the same epoch resolves the pending change. */
  ModelPrimary learn(Row next) {
    return new ModelPrimary(next, next.inSync(), false, barrier, acknowledged, replicas, read);
  }

  @Override
  public int hashCode() {
    return ModelValues.hash(row, asked, handsOver, barrier, acknowledged, replicas, read);
  }
}
