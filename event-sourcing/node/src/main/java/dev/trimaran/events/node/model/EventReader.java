package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events that this node has applied. For any thread; reads may wait for the disk, so call
 * it on virtual threads. It does not check rights and does not resolve links.
 *
 * <p>There is no separate channel of live events: a subscriber reads from its position on and
 * {@link #awaitBeyond waits} at the end for more. So no event can be lost or sent twice between
 * history and live. The latest events are in memory.
 */
public interface EventReader {

  /** Whether a read now would wait at most for the disk, and not for threads or other nodes. */
  boolean isReady();

  /** The position that the next event will get. All events below it can be read. */
  long nextPosition();

  /**
   * Waits until {@link #nextPosition} is beyond {@code position}.
   *
   * @return whether it is; false after the timeout
   * @throws IOException when the node has stopped
   */
  boolean awaitBeyond(long position, Duration timeout) throws IOException, InterruptedException;

  /** The present state of a stream, from memory. */
  StreamState state(String stream);

  /** The limits in a stream's present metadata, from memory. */
  StreamMetadata metadata(String stream);

  /**
   * Reads {@code $all}, without scavenged events.
   *
   * @param from inclusive in both directions; backwards from {@code Long.MAX_VALUE} begins at the
   *     end
   * @param maxEvents to read, including those that are left out
   * @param maxBytes of data and metadata; at least one event is read, however large
   */
  AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes) throws IOException;

  /**
   * Reads the visible events of a stream, which its metadata limits ({@code $maxCount}, {@code
   * $maxAge}, {@code $tb}).
   *
   * @param from inclusive in both directions; backwards from {@code Long.MAX_VALUE} begins at the
   *     end
   * @param maxEvents to return
   * @param maxBytes of data and metadata; at least one event is returned, however large
   */
  StreamPage readStream(String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException;

  /**
   * The latest metadata of a stream, for the check of rights. Readers that can also return it for
   * tombstoned streams, whose events are still in {@code $all}. The page is then live, and has no
   * event when that one was scavenged.
   */
  default StreamPage description(String stream) throws IOException {
    return readStream(
        StreamNames.metadataOf(stream), Long.MAX_VALUE, Direction.BACKWARDS, 1, 1 << 20);
  }

  /**
   * The event of a stream with a revision, for links; null when it was removed or never existed.
   */
  @Nullable RecordedEvent event(String stream, long revision) throws IOException;

  /**
   * A page of {@code $all}.
   *
   * @param next where the next page begins; unchanged at the end
   * @param end whether nothing is left in this direction at the moment
   */
  record AllPage(List<RecordedEvent> events, long next, boolean end) {
    public AllPage {
      events = List.copyOf(events);
    }
  }

  /**
   * A page of a stream.
   *
   * @param state of the stream; only a live one has events
   * @param next the revision where the next page begins; -1 beyond the start
   * @param first the oldest visible revision, 0 when there is none
   * @param end whether nothing is left in this direction at the moment
   */
  record StreamPage(
      StreamState state, List<RecordedEvent> events, long next, long first, boolean end) {
    public StreamPage {
      events = List.copyOf(events);
    }
  }
}
