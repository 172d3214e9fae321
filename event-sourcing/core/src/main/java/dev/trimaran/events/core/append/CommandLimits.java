package dev.trimaran.events.core.append;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;

/**
 * Checks a command before it goes into the log. A command that is in the log is applied without
 * these checks, so the limits may be changed at any time.
 */
public final class CommandLimits {

  private CommandLimits() {}

  /**
   * Checks everything but the size of the whole command.
   *
   * @throws IllegalArgumentException naming the limit and the value that exceeds it
   */
  public static void check(EventCommand command, EventLimits limits) {
    switch (command) {
      case EventCommand.Append append -> check(append, limits);
      case EventCommand.Tombstone tombstone -> {
        stream(tombstone.stream(), limits);
        Checks.argument(
            !StreamNames.isMetadata(tombstone.stream()),
            "a metadata stream is deleted with the stream that it describes: delete that one");
      }
    }
  }

  private static void check(EventCommand.Append append, EventLimits limits) {
    long events = 0;
    for (StreamAppend write : append.writes()) {
      stream(write.stream(), limits);
      events += write.events().size();
      for (ProposedEvent event : write.events()) {
        event(event, limits);
      }
      if (StreamNames.isMetadata(write.stream()) && !write.events().isEmpty()) {
        metadata(StreamNames.described(write.stream()), write.events().getLast());
      }
    }
    Checks.argument(!append.writes().isEmpty(), "an append names a stream");
    Checks.argument(
        events <= limits.appendEvents(),
        events + " events in one append: appendEvents allows " + limits.appendEvents());
    if (append.condition() != null) {
      Checks.argument(append.condition().after() >= -1, "a condition is after -1 or a position");
      query(append.condition().none());
    }
  }

  /**
   * Checks a query: each of its terms costs the node that answers it.
   *
   * @throws IllegalArgumentException naming the limit and the value that exceeds it
   */
  public static void query(EventQuery query) {
    Checks.argument(
        query.terms() <= EventQuery.MAX_TERMS,
        "a query of " + query.terms() + " types and tags: it may have " + EventQuery.MAX_TERMS);
  }

  /** Rejects limits that no reader would obey. */
  private static void metadata(String described, ProposedEvent event) {
    IndexedName name = IndexedName.parse(described);
    if (described.equals(StreamNames.ALL) || name != null && !name.hasRevisions()) {
      Checks.argument(
          MetadataJson.read(event.data()).equals(StreamMetadata.NONE),
          "$maxCount, $maxAge and $tb have no effect on "
              + described
              + ", which is read by position; set them on the streams that hold the events");
    }
  }

  private static void stream(String name, EventLimits limits) {
    String refusal = StreamNames.refusal(name);
    Checks.argument(refusal.isEmpty(), refusal);
    text("the name of a stream", name, limits);
  }

  private static void event(ProposedEvent event, EventLimits limits) {
    Checks.argument(!event.type().isEmpty(), "an event has a type");
    text("the type of an event", event.type(), limits);
    Checks.argument(
        event.tags().size() <= limits.tags(),
        event.tags().size() + " tags of one event: tags allows " + limits.tags());
    for (String tag : event.tags()) {
      Checks.argument(!tag.isEmpty(), "a tag is not empty");
      text("a tag", tag, limits);
    }
    long bytes = (long) event.data().length + event.metadata().length;
    Checks.argument(
        bytes <= limits.eventBytes(),
        "an event of " + bytes + " bytes: eventBytes allows " + limits.eventBytes());
  }

  private static void text(String what, String text, EventLimits limits) {
    int bytes = text.length() * 3L <= limits.streamNameBytes() ? 0 : text.getBytes(UTF_8).length;
    Checks.argument(
        bytes <= limits.streamNameBytes(),
        what + " of " + bytes + " bytes: streamNameBytes allows " + limits.streamNameBytes());
  }
}
