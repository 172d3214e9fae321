package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.Candidates;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds candidate positions for a range of a stream's revisions. The lookup uses the hash of the
 * stream name, so a candidate may belong to another stream. The search examines one index segment
 * at a time until every revision has a candidate. If a candidate turns out to be wrong, the caller
 * can continue the search with {@link #searchNextSegment}.
 */
final class StreamSearch {

  private final IndexView view;
  private final long hash;
  private final Candidates candidates;
  private int segment;
  private final int step;

  /**
   * Searches until every revision has a candidate or no segments remain.
   *
   * @param hash the hash of the stream name
   * @param lastRead where the stream was last read, which narrows the search
   */
  StreamSearch(
      IndexView view,
      long hash,
      long low,
      long high,
      LastReadPositions.@Nullable ReadPosition lastRead)
      throws IOException {
    this.view = view;
    this.hash = hash;
    this.candidates = new Candidates(low, high);
    int newest = view.segments().size() - 1;
    int near = lastRead == null ? newest : (int) (lastRead.position() / view.segmentEvents());
    if (lastRead != null && low > lastRead.revision()) {
      this.segment = near;
      this.step = 1;
    } else {
      this.segment =
          lastRead != null && high <= lastRead.revision() ? Math.min(near, newest) : newest;
      this.step = -1;
    }
    while (!candidates.isComplete() && searchNextSegment()) {}
  }

  /** Returns the candidate positions found so far for a revision. */
  long[] positionsOf(long revision) {
    return candidates.positionsOf(revision);
  }

  /** Searches one more segment. Returns false if no segments remain. */
  boolean searchNextSegment() throws IOException {
    if (segment < 0 || segment >= view.segments().size()) {
      return false;
    }
    Segment<IOException> searched = view.segments().get(segment);
    segment += step;
    searched.find(hash, candidates);
    return true;
  }
}
