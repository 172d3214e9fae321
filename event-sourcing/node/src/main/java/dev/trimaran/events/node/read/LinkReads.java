package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader.AllPage;
import dev.trimaran.events.node.model.LinkReader.Link;
import dev.trimaran.events.node.model.LinkReader.LinkPage;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the events that have a given index term, such as an event type or a category. The events
 * can be addressed by log position, or by <em>rank</em>: the number of earlier events with the same
 * term. In a link stream such as {@code $ce-<category>}, an event's rank is the revision of its
 * link.
 */
final class LinkReads {

  private static final int MAX_PAGE_EVENTS = 4096;

  private final EventFetcher fetcher;
  private final TermCounts counts;

  LinkReads(EventFetcher fetcher, TermCounts counts) {
    this.counts = counts;
    this.fetcher = fetcher;
  }

  /** The parameters of a read; {@code from} is a revision or a position. */
  record LinkRequest(
      String name, IndexTerm term, long from, Direction direction, int maxEvents, int maxBytes) {}

  /**
   * Returns the state of a link stream: live with the revision of its last link, or absent if it
   * has no links.
   */
  StreamState state(IndexView view, IndexTerm term) throws IOException {
    long count = rank(view, term, view.next());
    return count == 0 ? StreamState.ABSENT : new StreamState(StreamState.Kind.LIVE, count - 1);
  }

  /**
   * The limits that a link stream's metadata places on its visible links.
   *
   * @param metadata the metadata that supplies {@code $maxCount} and {@code $tb} (truncate before)
   * @param oldest the earliest visible creation time, in milliseconds since 1970
   * @param deletedBefore the log position at which the link stream was soft-deleted, or 0 if it was
   *     not
   */
  record Limits(StreamMetadata metadata, long oldest, long deletedBefore) {}

  LinkPage byRevision(IndexView view, LinkRequest request, Limits limits) throws IOException {
    StreamState state = state(view, request.term);
    long last = state.revision();
    long hidden = Math.max(limits.deletedBefore, view.expiredBefore(limits.oldest));
    long first =
        Math.max(limits.metadata.first(last), hidden == 0 ? 0 : rank(view, request.term, hidden));
    if (last >= 0
        && limits.deletedBefore > 0
        && rank(view, request.term, limits.deletedBefore) > last) {
      state = new StreamState(StreamState.Kind.SOFT_DELETED, last);
    }
    boolean forwards = request.direction == Direction.FORWARDS;
    // If $tb is beyond the end of the stream, advance the reader only as far as the end. $tb may be
    // lowered later, and the reader must not have skipped the links that then become visible.
    long from = forwards ? Math.max(request.from, Math.min(first, last + 1)) : request.from;
    FetchedRange range = range(view, request, from, last);
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < range.fetched.size(); i++) {
      FetchedEvent item = range.fetched.get(i);
      long revision = forwards ? range.first + i : range.first - i;
      // Keep a link in $streams even if the event that it points to has been removed from disk,
      // because that event's stream still exists.
      boolean exists = !item.scavenged() || request.term.equals(IndexTerm.STREAM_START);
      if (exists && revision >= first && item.event().created() >= limits.oldest) {
        links.add(new Link(request.name, revision, item.event()));
      }
    }
    long next = forwards ? range.first + range.fetched.size() : range.first - range.fetched.size();
    boolean end = forwards ? next > last : next < first;
    return new LinkPage(state, links, end && !forwards ? -1 : next, first, end);
  }

  AllPage byPosition(IndexView view, LinkRequest request) throws IOException {
    long last = rank(view, request.term, view.next()) - 1;
    boolean forwards = request.direction == Direction.FORWARDS;
    long below = rank(view, request.term, Math.min(view.next(), request.from));
    long from = below;
    if (!forwards) {
      from = request.from >= view.next() ? last : rank(view, request.term, request.from + 1) - 1;
    }
    FetchedRange range = range(view, request, from, last);
    List<RecordedEvent> events = new ArrayList<>();
    for (FetchedEvent item : range.fetched) {
      if (!item.scavenged()) {
        events.add(item.event());
      }
    }
    long read = range.fetched.size();
    boolean end = forwards ? from + read > last : from - read < 0;
    long next;
    if (end) {
      next = forwards ? Math.max(request.from, view.next()) : -1;
    } else {
      next = range.fetched.getLast().event().position() + (forwards ? 1 : -1);
    }
    return new AllPage(events, next, end);
  }

  /**
   * Consecutive events that have a term, in read order.
   *
   * @param first the rank of the first event
   */
  private record FetchedRange(long first, List<FetchedEvent> fetched) {}

  private FetchedRange range(IndexView view, LinkRequest request, long from, long last)
      throws IOException {
    int max = Math.min(request.maxEvents, MAX_PAGE_EVENTS);
    if (request.direction == Direction.FORWARDS) {
      if (from > last) {
        return new FetchedRange(from, List.of());
      }
      int count = (int) Math.min(max, last - from + 1);
      long[] positions = positions(view, request.term, from, count);
      return new FetchedRange(
          from, fetcher.list(view, positions, 0, count, new PageBudget(request.maxBytes)));
    }
    long high = Math.min(from, last);
    if (high < 0) {
      return new FetchedRange(-1, List.of());
    }
    int count = (int) Math.min(max, high + 1);
    long[] positions = positions(view, request.term, high - count + 1, count);
    return new FetchedRange(high, fetcher.reversed(view, positions, request.maxBytes));
  }

  private long rank(IndexView view, IndexTerm term, long position) throws IOException {
    if (view.next() == 0) {
      return 0;
    }
    int number = view.numberAt(Math.min(position, view.next() - 1));
    return counts.countsBefore(view, term)[number]
        + view.segments().get(number).rank(term, position);
  }

  /**
   * Returns the positions of {@code count} events that have a term, starting at a rank. All of
   * these events must exist.
   */
  private long[] positions(IndexView view, IndexTerm term, long from, int count)
      throws IOException {
    long[] before = counts.countsBefore(view, term);
    int found = Arrays.binarySearch(before, 0, view.segments().size(), from);
    int number = found >= 0 ? found : -found - 2;
    while (number + 1 < view.segments().size() && before[number + 1] <= from) {
      number++; // a segment without the term has the same count as the next one
    }
    long[] positions = new long[count];
    int filled = 0;
    while (filled < count) {
      Segment<IOException> segment = view.segments().get(number);
      int skip = (int) (from + filled - before[number]);
      long[] segmentPositions = segment.positions(term, skip, count - filled);
      System.arraycopy(segmentPositions, 0, positions, filled, segmentPositions.length);
      filled += segmentPositions.length;
      number++;
    }
    return positions;
  }
}
