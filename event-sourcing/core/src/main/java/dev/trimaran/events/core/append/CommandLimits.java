package dev.trimaran.events.core.append;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;

/**
 * Validates a command before it is written to the log. These checks are not repeated when a logged
 * command is applied, so the limits can be changed at any time.
 */
public final class CommandLimits {

  private CommandLimits() {}

  /**
   * Checks every limit except the total size of the command.
   *
   * @throws IllegalArgumentException if a limit is exceeded; the message names the limit and the
   *     offending value
   */
  public static void check(EventCommand command, EventLimits limits) {
    switch (command) {
      case EventCommand.Append append -> check(append, limits);
      case EventCommand.Import imported -> check(imported, limits);
      case EventCommand.Tombstone tombstone -> {
        stream(tombstone.stream(), limits);
        Checks.argument(
            !StreamNames.isMetadata(tombstone.stream()),
            "a metadata stream cannot be deleted on its own; delete the stream that it describes");
      }
    }
  }

  private static void check(EventCommand.Import command, EventLimits limits) {
    int events = command.events().size();
    Checks.argument(events > 0, "an import must contain at least one event");
    Checks.argument(
        events <= limits.appendEvents(),
        "the import has " + events + " events, but appendEvents allows " + limits.appendEvents());
    for (ImportedEvent imported : command.events()) {
      try {
        check(imported, limits);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "cannot import "
                + imported.revision()
                + "@"
                + imported.stream()
                + ": "
                + e.getMessage(),
            e);
      }
    }
  }

  private static void check(ImportedEvent imported, EventLimits limits) {
    stream(imported.stream(), limits);
    event(imported.event(), limits);
    long revision = imported.revision();
    if (revision == ExpectedRevision.TOMBSTONE) {
      Checks.argument(
          !StreamNames.isMetadata(imported.stream()), "a metadata stream cannot have a tombstone");
    } else {
      Checks.argument(
          revision >= 0 && revision <= ImportedEvent.MAX_REVISION,
          "the revision must be between 0 and " + ImportedEvent.MAX_REVISION);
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
        metadata(StreamNames.describedStream(write.stream()), write.events().getLast());
      }
    }
    Checks.argument(!append.writes().isEmpty(), "an append must name at least one stream");
    if (events > limits.appendEvents()) {
      throw new IllegalArgumentException(
          "the append has " + events + " events, but appendEvents allows " + limits.appendEvents());
    }
    if (append.condition() != null) {
      Checks.argument(
          append.condition().after() >= -1,
          "the position of an append condition must be -1 or greater");
      query(append.condition().none());
    }
  }

  /**
   * Checks the number of terms (event types and tags) in a query. The number is limited because
   * each term adds work for the node that evaluates the query.
   *
   * @throws IllegalArgumentException if the limit is exceeded; the message names the limit and the
   *     offending value
   */
  public static void query(EventQuery query) {
    Checks.argument(
        query.terms() <= EventQuery.MAX_TERMS,
        "the query has "
            + query.terms()
            + " types and tags, but the maximum is "
            + EventQuery.MAX_TERMS);
  }

  /**
   * Rejects {@code $maxCount}, {@code $maxAge} and {@code $tb} in the metadata of a stream that is
   * read by log position, such as {@code $all}. These settings would have no effect on such a
   * stream.
   */
  private static void metadata(String describedStream, ProposedEvent event) {
    IndexedName name = IndexedName.parse(describedStream);
    if (describedStream.equals(StreamNames.ALL) || name != null && !name.hasRevisions()) {
      Checks.argument(
          MetadataJson.read(event.data()).equals(StreamMetadata.NONE),
          "$maxCount, $maxAge and $tb have no effect on "
              + describedStream
              + ", which is read by position; set them on the streams that hold the events");
    }
  }

  private static void stream(String name, EventLimits limits) {
    String reason = StreamNames.rejectionReason(name);
    Checks.argument(reason.isEmpty(), reason);
    text("the stream name", name, limits);
  }

  private static void event(ProposedEvent event, EventLimits limits) {
    Checks.argument(!event.type().isEmpty(), "the event type must not be empty");
    text("the event type", event.type(), limits);
    Checks.argument(
        event.tags().size() <= limits.tags(),
        () ->
            "the event has "
                + event.tags().size()
                + " tags, but the limit on tags is "
                + limits.tags());
    for (String tag : event.tags()) {
      Checks.argument(!tag.isEmpty(), "a tag must not be empty");
      text("a tag", tag, limits);
    }
    long bytes = (long) event.data().length + event.metadata().length;
    Checks.argument(
        bytes <= limits.eventBytes(),
        () -> "the event has " + bytes + " bytes, but eventBytes allows " + limits.eventBytes());
  }

  private static void text(String description, String text, EventLimits limits) {
    int bytes = text.length() * 3L <= limits.streamNameBytes() ? 0 : text.getBytes(UTF_8).length;
    Checks.argument(
        bytes <= limits.streamNameBytes(),
        () ->
            description
                + " has "
                + bytes
                + " bytes, but streamNameBytes allows "
                + limits.streamNameBytes());
  }
}
