package dev.trimaran.events.node.model;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events that this node has applied. The reader does not check permissions or resolve
 * links. Implementations are thread-safe. Reads may block on the disk, so call them from virtual
 * threads.
 *
 * <p>Subscribers use the same methods for old and new events. A subscriber reads from its position
 * and, at the end of the log, {@link #awaitBeyond waits} for more events. No event can therefore be
 * lost or duplicated at the moment when the subscriber catches up. The most recent events are
 * served from memory.
 *
 * <p>A read counts its allocations in the {@link ReadMeter} of its thread. A page also ends when
 * the names, tags and objects of its events exceed {@code maxBytes} or 128 KiB, whichever is
 * larger.
 */
public interface EventReader {

  /**
   * Returns whether a read could proceed now without waiting for other threads or nodes. It might
   * still wait for the disk.
   */
  boolean isReady();

  /** Returns the pool from which the users of this reader reserve their temporary memory. */
  MemoryPool callMemory();

  /** Returns a reader that may cut off the data and the metadata of each event after 64 bytes. */
  default EventReader withoutPayloads() {
    return this;
  }

  /** Returns the position that the next event will be assigned. All events below it can be read. */
  long nextPosition();

  /**
   * Waits until {@link #nextPosition} is greater than {@code position}.
   *
   * @return true if the condition was met, or false if the wait timed out
   * @throws IOException if the node has stopped
   */
  boolean awaitBeyond(long position, Duration timeout) throws IOException, InterruptedException;

  /**
   * Like {@link #awaitBeyond}, but may ignore the events that do not affect a stream or link
   * stream.
   */
  default boolean awaitChange(String stream, long position, Duration timeout)
      throws IOException, InterruptedException {
    return awaitBeyond(position, timeout);
  }

  /** Returns the ID of the event at a position below {@link #nextPosition}, even if scavenged. */
  EventId idAt(long position) throws IOException;

  /** Returns the current state of a stream. */
  StreamState state(String stream) throws IOException;

  /** Returns the limits in a stream's current metadata. */
  StreamMetadata metadata(String stream) throws IOException;

  /**
   * Reads {@code $all}. It contains deleted events until a scavenge has selected them.
   *
   * @param from the start position, inclusive in both directions; use {@code Long.MAX_VALUE} to
   *     read backwards from the end
   * @param maxEvents the maximum number of events to read, including omitted events
   * @param maxBytes the maximum total size of data and metadata. At least one event is read, even
   *     if it exceeds this size
   */
  AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes) throws IOException;

  /**
   * Reads {@code $all}, but may omit the events that the selector rejects. The limits also count
   * those events.
   */
  default AllPage readAll(
      long from, Direction direction, int maxEvents, int maxBytes, EventSelector selector)
      throws IOException {
    return readAll(from, direction, maxEvents, maxBytes);
  }

  /**
   * Reads the events of a stream that are visible under its metadata limits ({@code $maxCount},
   * {@code $maxAge} and {@code $tb}).
   *
   * @param from the start revision, inclusive in both directions; use {@code Long.MAX_VALUE} to
   *     read backwards from the end
   * @param maxEvents the maximum number of events to return
   * @param maxBytes the maximum total size of data and metadata; a single larger event is still
   *     returned
   */
  StreamPage readStream(String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException;

  /**
   * Reads the latest metadata event of a stream, for permission checks.
   *
   * <p>The events of a permanently deleted stream remain readable in {@code $all}, so its
   * permissions still matter. Implementations should therefore return the metadata event for such a
   * stream too, in a page whose state is {@code LIVE}. That page is empty if the metadata event has
   * already been removed from disk.
   */
  default StreamPage readMetadataEvent(String stream) throws IOException {
    return readStream(
        StreamNames.metadataOf(stream), Long.MAX_VALUE, Direction.BACKWARDS, 1, 1 << 20);
  }

  /**
   * Returns the event at a revision of a stream, or null if it was removed or never existed. Used
   * to resolve links.
   */
  @Nullable RecordedEvent event(String stream, long revision) throws IOException;

  /** Returns whether {@link #event} would find an event that has just been read by its position. */
  default boolean isVisible(RecordedEvent event) throws IOException {
    return event(event.stream(), event.revision()) != null;
  }

  /**
   * A page of {@code $all}.
   *
   * @param next the position at which the next page starts. If there was nothing to read, this is
   *     the requested position
   * @param end whether there are currently no more events in this direction
   */
  record AllPage(List<RecordedEvent> events, long next, boolean end) {
    public AllPage {
      events = List.copyOf(events);
    }
  }

  /**
   * A page of a stream.
   *
   * @param state the state of the stream; the page has events only if the stream exists and is not
   *     deleted
   * @param next the revision at which the next page starts, or -1 if a backwards read reached the
   *     start
   * @param first the oldest visible revision, or 0 if there is none
   * @param end whether there are currently no more events in this direction
   */
  record StreamPage(
      StreamState state, List<RecordedEvent> events, long next, long first, boolean end) {
    public StreamPage {
      events = List.copyOf(events);
    }
  }
}
