package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import java.util.List;

/**
 * The primary and the in-sync replica set of one shard.
 *
 * @param version increases with each change of this row
 * @param epoch increases whenever a primary is appointed; 0 before the first primary
 * @param inSync the primary and the replicas whose acknowledgments count
 */
public record Row(long version, int epoch, Member primary, List<Member> inSync) {

  /** The row of a new cluster. */
  public static final Row FIRST = new Row(0, 0, Member.NOBODY, List.of());

  public Row {
    inSync = List.copyOf(inSync);
    Checks.argument(
        epoch == 0 || inSync.contains(primary), "the primary must be one of the in-sync replicas");
  }

  /** Returns how many members of a set must store a write before QUORUM acknowledges it. */
  public static int quorum(List<Member> set) {
    return set.size() / 2 + 1;
  }

  /** Returns how many members must be fenced so that every quorum contains a fenced member. */
  public int toFence() {
    return inSync.size() - quorum(inSync) + 1;
  }

  /**
   * Returns whether the in-sync replica set has ever gained a replica. Only {@link #withSet} adds
   * one, and it increases the version without the epoch.
   */
  public boolean wasEverReplicated() {
    return version > epoch;
  }

  /** Returns the next row, with another in-sync replica set in the same epoch. */
  public Row withSet(List<Member> set) {
    return new Row(version + 1, epoch, primary, set);
  }

  /** Returns the next row, with the same in-sync replica set in the next epoch. */
  public Row withPrimary(Member next) {
    return new Row(version + 1, epoch + 1, next, inSync);
  }
}
