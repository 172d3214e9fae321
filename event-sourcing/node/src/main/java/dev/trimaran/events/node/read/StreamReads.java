package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.Candidates;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.ScavengedEvents;
import dev.trimaran.events.core.stream.Scavenges;
import dev.trimaran.events.core.stream.StreamRow;
import dev.trimaran.events.core.stream.Streams.Head;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads pages of a single stream. The metadata settings {@code $maxCount} and {@code $tb} (truncate
 * before) determine the first visible revision. {@code $maxAge} is checked for each event, because
 * clocks can jump and creation times are not necessarily in order.
 *
 * <p>An event that a scavenge has selected stays hidden if the limits are relaxed later, even if
 * its data is still in this node's log.
 */
final class StreamReads {

  private static final int MAX_PAGE_EVENTS = 4096;

  private static final long NONE = -1;

  private final EventIndex index;
  private final Heads heads;
  private final EventFetcher fetcher;
  private final LongSupplier nowMillis;

  /**
   * Creates a reader.
   *
   * @param nowMillis the wall clock, in milliseconds since 1970
   */
  StreamReads(EventIndex index, Heads heads, EventFetcher fetcher, LongSupplier nowMillis) {
    this.index = index;
    this.heads = heads;
    this.fetcher = fetcher;
    this.nowMillis = nowMillis;
  }

  /** The parameters of a read. */
  record StreamRequest(
      String stream, long from, Direction direction, int maxEvents, int maxBytes) {}

  StreamPage read(StreamRequest request) throws IOException {
    Scavenges points = heads.scavenges();
    Head head = heads.head(request.stream);
    StreamState state = head.state();
    if (state.kind() != StreamState.Kind.LIVE) {
      return new StreamPage(state, List.of(), request.from, 0, true);
    }
    // Obtain the index view after reading the stream's state, so that the view includes all of the
    // stream's events.
    IndexView view = index.view();
    StreamMetadata metadata = head.metadata();
    long oldest = oldest(metadata);
    ScavengedEvents selected = head.row().scavenged(points);
    long retained = Math.max(metadata.first(state.revision()), selected.firstRetained());
    long first = firstUnexpired(view, head.row(), retained, state, oldest);
    VisibleRange visible = new VisibleRange(head.row(), first, state, oldest, selected);
    return switch (request.direction) {
      case FORWARDS -> forwards(view, request, visible);
      case BACKWARDS -> backwards(view, request, visible);
    };
  }

  /** Reads the last metadata event of a stream, even if the stream is permanently deleted. */
  StreamPage readMetadataEvent(String stream) throws IOException {
    StreamRow row = heads.row(StreamNames.metadataOf(stream));
    StreamState state = row.state();
    List<RecordedEvent> events = new ArrayList<>(1);
    if (state.kind() == StreamState.Kind.LIVE) {
      long last = state.revision();
      FetchedEvent found = new Page(index.view(), row, last, last).first();
      if (found != null && !found.scavenged()) {
        events.add(found.event());
      }
    }
    return new StreamPage(state, events, NONE, 0, true);
  }

  /** Returns the event at a revision, or null if it is not visible. */
  @Nullable RecordedEvent event(String stream, long revision) throws IOException {
    Scavenges points = heads.scavenges();
    Head head = heads.head(stream);
    if (!hasRevision(head, revision)) {
      return null;
    }
    Page page = new Page(index.view(), head.row(), revision, revision);
    FetchedEvent found = page.first();
    return found == null || found.scavenged() || !isRetained(found.event(), head, points)
        ? null
        : found.event();
  }

  boolean isVisible(RecordedEvent event) throws IOException {
    Scavenges points = heads.scavenges();
    Head head = heads.head(event.stream());
    return hasRevision(head, event.revision()) && isRetained(event, head, points);
  }

  private boolean isRetained(RecordedEvent event, Head head, Scavenges points) {
    return event.created() >= oldest(head.metadata())
        && !head.row().scavenged(points).contains(event.revision(), event.created());
  }

  private static boolean hasRevision(Head head, long revision) {
    StreamState state = head.state();
    return state.kind() == StreamState.Kind.LIVE
        && revision >= head.metadata().first(state.revision())
        && revision <= state.revision();
  }

  /**
   * The visible events of a stream.
   *
   * @param first the first visible revision
   * @param oldest the earliest visible creation time, in milliseconds since 1970
   */
  private record VisibleRange(
      StreamRow row, long first, StreamState state, long oldest, ScavengedEvents selected) {

    boolean contains(FetchedEvent item) {
      RecordedEvent event = item.event();
      return !item.scavenged()
          && event.created() >= oldest
          && !selected.contains(event.revision(), event.created());
    }

    StreamPage page(List<RecordedEvent> events, long next, boolean end) {
      return new StreamPage(state, events, next, first, end);
    }
  }

  private StreamPage forwards(IndexView view, StreamRequest request, VisibleRange visible)
      throws IOException {
    long last = visible.state.revision();
    long low = Math.max(request.from, visible.first);
    if (low > last) {
      return visible.page(List.of(), Math.max(request.from, last + 1), true);
    }
    long high = Math.min(last, low + Math.min(request.maxEvents, MAX_PAGE_EVENTS) - 1);
    Page page = new Page(view, visible.row, low, high);
    List<RecordedEvent> events = new ArrayList<>();
    long next = low;
    for (FetchedEvent item : page.fetch(0, page.size(), new PageBudget(request.maxBytes))) {
      if (item == null) {
        // The event is applied but not yet visible in the index.
        return visible.page(events, next, true);
      }
      if (visible.contains(item)) {
        events.add(item.event());
      }
      next++;
    }
    return visible.page(events, next, next > last);
  }

  private StreamPage backwards(IndexView view, StreamRequest request, VisibleRange visible)
      throws IOException {
    long high = Math.min(request.from, visible.state.revision());
    if (high < visible.first) {
      return visible.page(List.of(), NONE, true);
    }
    long low = Math.max(visible.first, high - Math.min(request.maxEvents, MAX_PAGE_EVENTS) + 1);
    Page page = new Page(view, visible.row, low, high);
    List<RecordedEvent> events = new ArrayList<>();
    long next = high;
    var budget = new PageBudget(request.maxBytes);
    for (FetchedEvent item : budget.<@Nullable FetchedEvent>backwards(page.size(), page::fetch)) {
      if (item != null && visible.contains(item)) {
        events.add(item.event());
      }
      next--;
    }
    boolean end = next < visible.first;
    return visible.page(events, end ? NONE : next, end);
  }

  private long oldest(StreamMetadata metadata) {
    return metadata.oldestMillis(nowMillis.getAsLong());
  }

  /**
   * Skips the events that are known to have exceeded {@code $maxAge}, and returns the first
   * remaining revision. An event is known to have expired if it is in the initial run of index
   * blocks that contain only expired events. Revisions increase with position, so a binary search
   * finds the result without reading every expired event.
   */
  private long firstUnexpired(
      IndexView view, StreamRow stream, long first, StreamState state, long oldest)
      throws IOException {
    long position = view.expiredBefore(oldest);
    long low = first;
    long high = state.revision() + 1;
    if (position == 0 || low >= high || !isBefore(view, stream, low, position)) {
      return first;
    }
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (isBefore(view, stream, middle, position)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isBefore(IndexView view, StreamRow stream, long revision, long position)
      throws IOException {
    FetchedEvent item =
        new Page(fetcher.withoutPayloads(), view, stream, revision, revision).first();
    return item != null && item.event().position() < position;
  }

  /**
   * A range of a stream's revisions that is being read. The index locates the events by the hash of
   * the stream name. Because hashes can collide, the stream name is verified when each event is
   * read.
   */
  private final class Page {
    private final EventFetcher source;
    private final IndexView view;
    private final String stream;
    private final long low;
    private final StreamSearch search;
    private final long[] positions;

    Page(IndexView view, StreamRow stream, long low, long high) throws IOException {
      this(fetcher, view, stream, low, high);
    }

    Page(EventFetcher source, IndexView view, StreamRow stream, long low, long high)
        throws IOException {
      this.source = source;
      this.view = view;
      this.stream = stream.name();
      this.low = low;
      this.search =
          new StreamSearch(
              view, heads, stream, index.hash(stream.name()), new Candidates(low, high));
      this.positions = new long[(int) (high - low + 1)];
      for (int i = 0; i < positions.length; i++) {
        long[] found = published(low + i);
        positions[i] = found.length == 0 ? NONE : found[0];
      }
    }

    @Nullable FetchedEvent first() throws IOException {
      return fetch(0, 1, new PageBudget(1)).getFirst();
    }

    int size() {
      return positions.length;
    }

    /**
     * Fetches the page's events from index {@code from} (inclusive) to {@code to} (exclusive).
     * Stops at the first event that does not fit. An event that is not yet visible in the index is
     * returned as null.
     */
    List<@Nullable FetchedEvent> fetch(int from, int to, PageBudget budget) throws IOException {
      List<@Nullable FetchedEvent> fetched = new ArrayList<>(to - from);
      int end = from;
      while (end < to && positions[end] != NONE) {
        end++;
      }
      if (end > from) {
        for (FetchedEvent item : source.list(view, positions, from, end, budget)) {
          long revision = low + from + fetched.size();
          fetched.add(matches(item, revision) ? item : findAfterCollision(revision));
        }
      }
      boolean complete = fetched.size() == end - from;
      for (int i = end; complete && i < to; i++) {
        fetched.add(positions[i] == NONE ? null : findAfterCollision(low + i));
      }
      return fetched;
    }

    /**
     * Finds the event at a revision after a hash collision, by trying the remaining candidate
     * positions.
     */
    private @Nullable FetchedEvent findAfterCollision(long revision) throws IOException {
      int tried = 0;
      do {
        long[] found = published(revision);
        for (; tried < found.length; tried++) {
          FetchedEvent item =
              source.list(view, found, tried, tried + 1, new PageBudget(1)).getFirst();
          if (matches(item, revision)) {
            return item;
          }
        }
      } while (search.searchNextSegment());
      return null;
    }

    private boolean matches(FetchedEvent item, long revision) {
      return item.event().stream().equals(stream) && item.event().revision() == revision;
    }

    private long[] published(long revision) {
      long[] found = search.positionsOf(revision);
      boolean all = found.length == 0 || (found.length == 1 && found[0] < view.next());
      return all ? found : Arrays.stream(found).filter(item -> item < view.next()).toArray();
    }
  }
}
