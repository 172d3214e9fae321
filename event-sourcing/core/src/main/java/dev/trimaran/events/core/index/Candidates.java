package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The result of looking up a range of a stream's revisions in the index: the log positions at which
 * those events may be found. The index knows a stream only by the hash of its name, so after a hash
 * collision the candidates can include events of other streams.
 */
public final class Candidates {

  /** An additional candidate for a revision that already has one. */
  private record ExtraCandidate(long revision, long position) {}

  private static final long NONE = -1;

  private final long low;
  private final long high;
  private final long[] positions;
  private final List<ExtraCandidate> extras = new ArrayList<>(0);
  private int missing;

  /**
   * Creates an empty set of candidates for a range of revisions.
   *
   * @param low the first revision, inclusive
   * @param high the last revision, inclusive
   */
  public Candidates(long low, long high) {
    Checks.argument(
        low >= 0 && high >= low && high - low < Integer.MAX_VALUE, "invalid revision range");
    this.low = low;
    this.high = high;
    this.positions = new long[(int) (high - low + 1)];
    this.missing = positions.length;
    Arrays.fill(positions, NONE);
  }

  public long low() {
    return low;
  }

  public long high() {
    return high;
  }

  /** Returns whether every revision in the range has a candidate. */
  public boolean isComplete() {
    return missing == 0;
  }

  /**
   * Returns the candidate positions for a revision, in the order in which they were found. There is
   * usually exactly one candidate.
   */
  public long[] positionsOf(long revision) {
    long position = positions[(int) (revision - low)];
    if (position == NONE) {
      return new long[0];
    }
    if (extras.isEmpty()) {
      return new long[] {position};
    }
    List<ExtraCandidate> matching =
        extras.stream().filter(other -> other.revision == revision).toList();
    long[] all = new long[1 + matching.size()];
    all[0] = position;
    for (int i = 1; i < all.length; i++) {
      all[i] = matching.get(i - 1).position;
    }
    return all;
  }

  void add(long revision, long position) {
    int slot = (int) (revision - low);
    if (positions[slot] == NONE) {
      positions[slot] = position;
      missing--;
    } else {
      extras.add(new ExtraCandidate(revision, position));
    }
  }
}
