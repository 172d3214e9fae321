package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/** Rejects requests that a cluster would reject, and features that this log does not support. */
final class Restrictions {

  /** Names are index keys, which PostgreSQL limits to about a third of a page. */
  private static final int MAX_NAME_BYTES = 2000;

  private static final String SUBJECT = "\"$subject\"";

  private Restrictions() {}

  static void check(Append append) {
    RequestLimits.check(append);
    for (StreamAppend write : append.writes()) {
      stream(write.stream());
      for (ProposedEvent event : write.events()) {
        name("the event type", event.type());
        event.tags().forEach(tag -> name("a tag", tag));
        subject(event);
        if (write.stream().startsWith(StreamMetadata.PREFIX)) {
          streamMetadata(event);
        }
      }
    }
    if (append.condition() != null) {
      RequestLimits.check(
          append.condition().after() >= -1,
          "the position of an append condition must be -1 or greater");
      query(append.condition().none());
    }
  }

  static void check(Read read) {
    switch (read.selection()) {
      case Selection.Stream(String name) -> stream(name);
      case Selection.Matching(EventQuery query) -> query(query);
    }
  }

  private static void query(EventQuery query) {
    RequestLimits.check(query);
    for (EventQuery.Item item : query.items()) {
      item.types().forEach(type -> name("the event type", type));
      item.tags().forEach(tag -> name("a tag", tag));
    }
  }

  private static void stream(String stream) {
    String name =
        stream.startsWith(StreamMetadata.PREFIX) ? StreamMetadata.describedStream(stream) : stream;
    name("the stream name", name);
    if (name.startsWith("$")) {
      throw unsupported("system streams such as " + name);
    }
  }

  private static void name(String description, String text) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_NAME_BYTES) {
      throw new EventLogException(
          Kind.INVALID,
          description
              + " has "
              + bytes
              + " bytes, but the maximum in PostgreSQL is "
              + MAX_NAME_BYTES);
    }
    int index = 0;
    while (index < text.length()) {
      int character = text.codePointAt(index);
      if (character == 0 || Character.getType(character) == Character.SURROGATE) {
        throw new EventLogException(
            Kind.INVALID,
            description + " contains NUL or an unpaired surrogate, which PostgreSQL cannot store");
      }
      index += Character.charCount(character);
    }
  }

  private static void subject(ProposedEvent event) {
    String subject = SubjectMetadata.subjectOfNew(event.metadata());
    if (subject != null) {
      subject(subject);
      RequestLimits.check(
          new String(event.metadata(), StandardCharsets.ISO_8859_1).contains(SUBJECT),
          "write the name $subject in an event's metadata without Unicode escapes");
    }
  }

  static void subject(String subject) {
    SubjectMetadata.checkName(subject);
    name("the subject", subject);
  }

  private static void streamMetadata(ProposedEvent event) {
    JsonNode document = StreamMetadata.parse(event.data());
    RequestLimits.check(
        document.isObject() && event.type().equals(StreamMetadata.EVENT_TYPE),
        "a stream's metadata must be a JSON object in an event of the type $metadata");
    for (String key : document.propertyNames()) {
      if (key.equals(StreamMetadata.MAX_COUNT) || key.equals(StreamMetadata.TRUNCATE_BEFORE)) {
        int min = key.equals(StreamMetadata.MAX_COUNT) ? 1 : 0;
        RequestLimits.check(
            StreamMetadata.isAtLeast(document.path(key), min),
            key + " must be an integer of at least " + min);
      } else if (key.startsWith("$")) {
        throw unsupported("the stream setting " + key);
      }
    }
  }

  private static EventLogException unsupported(String feature) {
    return new EventLogException(
        Kind.INVALID,
        "the PostgreSQL event log does not support "
            + feature
            + "; use a Trimaran store for this feature");
  }
}
