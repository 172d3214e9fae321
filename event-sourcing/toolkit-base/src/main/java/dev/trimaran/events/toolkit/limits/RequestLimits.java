package dev.trimaran.events.toolkit.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.List;
import java.util.Set;

/** The default size limits of a cluster. */
public final class RequestLimits {

  private static final int MAX_EVENT_BYTES = 16 << 20;
  private static final int MAX_APPEND_BYTES = 32 << 20;
  private static final int MAX_APPEND_EVENTS = 100_000;
  private static final int MAX_STREAM_NAME_BYTES = 64 << 10;
  private static final int MAX_TAGS = 64;

  /** Stream names that the real event store reserves. */
  private static final Set<String> RESERVED_NAMES = Set.of("$all", "$$", "$streams", "$idx-all");

  /** Prefixes of stream names that the real event store reserves. */
  private static final List<String> RESERVED_PREFIXES =
      List.of("$$$$", "$ce-", "$et-", "$idx-ce-", "$idx-et-");

  private RequestLimits() {}

  /**
   * Checks an append against the limits.
   *
   * @throws EventLogException if a limit is exceeded
   */
  public static void check(Append append) {
    check(!append.writes().isEmpty(), "an append must name at least one stream");
    long events = 0;
    long bytes = 0;
    for (StreamAppend write : append.writes()) {
      checkStreamName(write.stream());
      for (ProposedEvent event : write.events()) {
        events++;
        bytes += event(event);
      }
    }
    if (events > MAX_APPEND_EVENTS) {
      throw invalid(
          "the append has " + events + " events, but appendEvents allows " + MAX_APPEND_EVENTS);
    }
    if (bytes > MAX_APPEND_BYTES) {
      throw invalid(
          "the append has " + bytes + " bytes, but appendBytes allows " + MAX_APPEND_BYTES);
    }
    if (append.condition() != null) {
      check(append.condition().none());
    }
  }

  /** Checks the number of types and tags in a query. */
  public static void check(EventQuery query) {
    int terms = 0;
    for (EventQuery.Item item : query.items()) {
      terms += Math.max(1, item.types().size() + item.tags().size());
    }
    if (terms > EventQuery.MAX_TERMS) {
      throw invalid(
          "the query has " + terms + " types and tags, but the maximum is " + EventQuery.MAX_TERMS);
    }
  }

  /**
   * Checks the name of a stream that is being written to, deleted or truncated.
   *
   * @throws EventLogException if the name is reserved or too long
   */
  public static void checkStreamName(String stream) {
    boolean reserved =
        RESERVED_NAMES.contains(stream) || RESERVED_PREFIXES.stream().anyMatch(stream::startsWith);
    if (reserved) {
      throw invalid("cannot write to the stream \"" + stream + "\": the name is reserved");
    }
    text("the stream name", stream);
  }

  private static long event(ProposedEvent event) {
    text("the event type", event.type());
    if (event.tags().size() > MAX_TAGS) {
      throw invalid(
          "the event has " + event.tags().size() + " tags, but the limit on tags is " + MAX_TAGS);
    }
    for (String tag : event.tags()) {
      check(!tag.isEmpty(), "a tag must not be empty");
      text("a tag", tag);
    }
    long bytes = (long) event.data().length + event.metadata().length;
    if (bytes > MAX_EVENT_BYTES) {
      throw invalid("the event has " + bytes + " bytes, but eventBytes allows " + MAX_EVENT_BYTES);
    }
    return bytes;
  }

  private static void text(String description, String text) {
    int bytes = text.getBytes(UTF_8).length;
    check(
        bytes <= MAX_STREAM_NAME_BYTES,
        description
            + " has "
            + bytes
            + " bytes, but streamNameBytes allows "
            + MAX_STREAM_NAME_BYTES);
  }

  /** Rejects a request as invalid unless the condition holds. */
  public static void check(boolean valid, String message) {
    if (!valid) {
      throw invalid(message);
    }
  }

  private static EventLogException invalid(String message) {
    return new EventLogException(EventLogException.Kind.INVALID, message);
  }
}
