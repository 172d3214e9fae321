package dev.trimaran.events.node.api.read;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.KnownTargets;
import dev.trimaran.events.node.model.LinkReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Provides uniform access to everything that clients can read by name:
 *
 * <ul>
 *   <li>ordinary streams;
 *   <li>system link streams such as {@code $ce-<category>}, which are computed from the index and
 *       point to events in other streams;
 *   <li>named indexes such as {@code $idx-et-<type>}. To read a named index, a client reads {@code
 *       $all} with a prefix filter that contains only that name.
 * </ul>
 */
public final class ReadableStreams {

  private final EventReader reader;
  private final LinkReader links;
  private final EventServices services;

  public ReadableStreams(EventServices services) {
    this.reader = services.reader();
    this.links = services.links();
    this.services = services;
  }

  /** Returns the current state of a stream. */
  StreamState state(String stream) throws IOException {
    return links.isLinkStream(stream) ? links.linkState(stream) : reader.state(stream);
  }

  /**
   * Rejects a position that no node has reached. Such a position must come from another store, or
   * from this store before it was restored from a backup. A reader that started there would
   * silently miss new events.
   *
   * @param position the client's position, converted to an internal position
   * @param slack how far beyond the last event the position may be
   */
  public void checkPosition(long position, int slack) {
    if (position != Long.MAX_VALUE && isBeyond(position - slack, () -> reader.nextPosition() - 1)) {
      throw Failures.invalidPosition(
          "position " + Positions.toClient(position),
          "the log, whose last position is " + Positions.toClient(reader.nextPosition() - 1));
    }
  }

  /**
   * Rejects a subscription or consumer group that would wait forever or silently skip events.
   *
   * @param revision the revision after which the subscriber starts, or -1 for the beginning
   */
  public void checkSubscribable(String stream, long revision) {
    if (links.isIndex(stream)) {
      throw Failures.invalid(
          stream
              + " is an index, not a stream; subscribe to $all with this name as the only"
              + " stream prefix of the filter");
    }
    if (stream.equals(StreamNames.ALL)) {
      throw Failures.invalid("$all is read by position; use the client's call to subscribe to all");
    }
    if (!links.isLinkStream(stream) && last(stream) < 0) {
      ProjectionsService.rejectUnsupportedProjectionStream(stream);
    }
    // A subscriber may have saved its revision before the data was migrated from another store. A
    // migration preserves the revisions of ordinary streams but renumbers links, so only link
    // streams need this check.
    if (links.isLinkStream(stream)
        && revision > 0
        && revision != Long.MAX_VALUE
        && isBeyond(revision, () -> last(stream))) {
      throw Failures.invalidPosition(
          "revision " + revision, stream + ", whose last revision is " + last(stream));
    }
  }

  private long last(String stream) {
    try {
      return state(stream).revision();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns whether a revision or position is past the end. The client may have obtained the value
   * from a node that is further ahead, so this node catches up with the leader before it returns
   * true.
   */
  private boolean isBeyond(long place, LongSupplier last) {
    if (place <= last.getAsLong()) {
      return false;
    }
    services.awaitLatest();
    return place > last.getAsLong();
  }

  /** A page of a stream, with the targets of its links that were read along with it. */
  record Page(EventReader.StreamPage content, KnownTargets targets) {
    long heapBytes() {
      return EventSizes.of(content.events()) + targets.heapBytes();
    }
  }

  /** Reads a page of a stream without resolving links. */
  Page stream(ReadOptions options, long from, int max, int maxBytes) throws IOException {
    String stream = options.stream();
    Direction direction = options.direction();
    if (!links.isLinkStream(stream)) {
      return new Page(reader.readStream(stream, from, direction, max, maxBytes), KnownTargets.NONE);
    }
    LinkReader.LinkPage page = links.readLinks(stream, from, direction, max, maxBytes);
    List<RecordedEvent> events = page.links().stream().map(LinkReader.Link::record).toList();
    return new Page(
        new EventReader.StreamPage(page.state(), events, page.next(), page.first(), page.end()),
        options.resolveLinks() ? KnownTargets.of(stream, page) : KnownTargets.NONE);
  }

  /** Reads a page of {@code $all}, or of the index that the filter names. */
  EventReader.AllPage all(
      ReadOptions options, EventSelector selector, long from, int max, int maxBytes)
      throws IOException {
    String index = index(options.filter());
    Direction direction = options.direction();
    return index.isEmpty()
        ? reader.readAll(from, direction, max, maxBytes, selector)
        : links.readIndex(index, from, direction, max, maxBytes);
  }

  /**
   * Returns the filter that must still be applied to the result of {@link #all}. If an index
   * selected the events, the returned filter matches everything.
   */
  EventFilter residualFilter(EventFilter filter) {
    return index(filter).isEmpty()
        ? filter
        : new EventFilter.Matching(EventFilter.Subject.STREAM, _ -> true);
  }

  private String index(EventFilter filter) {
    if (filter instanceof EventFilter.Prefix(EventFilter.Subject subject, List<String> names)
        && subject == EventFilter.Subject.STREAM
        && names.size() == 1
        && links.isIndex(names.getFirst())) {
      return names.getFirst();
    }
    return "";
  }
}
