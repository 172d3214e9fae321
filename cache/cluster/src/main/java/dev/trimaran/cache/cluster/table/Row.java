package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import java.util.List;

/**
 * The owners of one virtual node.
 *
 * @param version grows with each change of this row
 * @param epoch grows with each new primary; 0 before the first
 * @param inSync the primary and the copies that count for acknowledgements
 */
public record Row(long version, int epoch, Member primary, List<Member> inSync) {

  /** The row of a new cluster. */
  public static final Row FIRST = new Row(0, 0, Member.NOBODY, List.of());

  public Row {
    inSync = List.copyOf(inSync);
    Checks.argument(
        epoch == 0 || inSync.contains(primary), "the primary must be one of the in-sync replicas");
  }

  /** How many members of a set must have a write before QUORUM acknowledges it. */
  public static int quorum(List<Member> set) {
    return set.size() / 2 + 1;
  }

  /** How many members must be fenced: so many that every quorum has one of them. */
  public int toFence() {
    return inSync.size() - quorum(inSync) + 1;
  }

  /** The next row, with another set in the same epoch. */
  public Row withSet(List<Member> set) {
    return new Row(version + 1, epoch, primary, set);
  }

  /** The next row, with the same set in the next epoch. */
  public Row withPrimary(Member next) {
    return new Row(version + 1, epoch + 1, next, inSync);
  }
}
