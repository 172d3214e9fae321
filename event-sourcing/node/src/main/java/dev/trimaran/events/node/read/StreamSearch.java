package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.Candidates;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.stream.StreamRow;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;

/**
 * Finds candidate positions for a range of a stream's revisions. The table names the spans that
 * have those revisions, and the search examines their index segments until every revision has a
 * candidate. The index uses a short hash of the stream name, so a candidate may belong to another
 * stream. The caller can then continue the search with {@link #searchNextSegment}.
 */
final class StreamSearch {

  private final IndexView view;
  private final Heads heads;
  private final StreamRow row;
  private final long hash;
  private final Candidates candidates;

  /** The stream's last revision in the current span. */
  private long spanRevision;

  private long spanStart;

  /** The positions from {@link #spanStart} to this position remain to be searched. */
  private long position = -1;

  /**
   * Searches until every revision has a candidate or no segments remain.
   *
   * @param hash the index's hash of the stream name
   */
  StreamSearch(IndexView view, Heads heads, StreamRow row, long hash, Candidates candidates)
      throws IOException {
    this.view = view;
    this.heads = heads;
    this.row = row;
    this.hash = hash;
    this.candidates = candidates;
    this.spanRevision = candidates.low() - 1;
    while (!candidates.isComplete() && searchNextSegment()) {}
  }

  /** Returns the candidate positions found so far for a revision. */
  long[] positionsOf(long revision) {
    return candidates.positionsOf(revision);
  }

  /** Searches one more segment. Returns false if no segments remain. */
  boolean searchNextSegment() throws IOException {
    if (position < spanStart) {
      if (spanRevision >= candidates.high()) {
        return false;
      }
      StreamRow.SpanEnd end = row.spanEnd(spanRevision + 1, heads.keys(), heads);
      spanRevision = end.revision();
      position = end.position();
      spanStart = heads.keys().spanStart(position);
    }
    Segment<IOException> segment = view.anySegmentAt(position);
    segment.find(hash, candidates);
    position = segment.first() - 1;
    return true;
  }
}
