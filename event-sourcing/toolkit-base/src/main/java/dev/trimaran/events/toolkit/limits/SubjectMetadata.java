package dev.trimaran.events.toolkit.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The metadata fields for erasure, with the rules of a Trimaran store. */
public final class SubjectMetadata {
  public static final String SUBJECT = "$subject";

  private static final String DERIVED_FROM = "$derivedFrom";
  private static final int MAX_SUBJECT_BYTES = 1024;

  private SubjectMetadata() {}

  public static void checkName(String subject) {
    RequestLimits.check(
        !subject.isEmpty()
            && Utf8.isWellFormed(subject)
            && subject.getBytes(UTF_8).length <= MAX_SUBJECT_BYTES,
        "$subject must be a string of 1 to " + MAX_SUBJECT_BYTES + " bytes in UTF-8");
  }

  /**
   * Returns the subject of a new event, or null. An unclear subject could never be erased, so it is
   * rejected.
   */
  public static @Nullable String subjectOfNew(byte[] metadata) {
    String text = new String(metadata, StandardCharsets.ISO_8859_1);
    if (!text.contains(SUBJECT) && !text.contains("\\u00")) {
      return null;
    }
    JsonNode document = StreamMetadata.parse(metadata);
    RequestLimits.check(
        !document.isMissingNode() || !text.contains('"' + SUBJECT + '"'),
        "the event's metadata contains \"$subject\" but is not valid JSON");
    if (!document.hasNonNull(SUBJECT)) {
      return null;
    }
    String subject = document.path(SUBJECT).stringValue("");
    checkName(subject);
    return subject;
  }

  /** Returns whether a stored event names a subject, even one that has been erased. */
  public static boolean hasSubject(RecordedEvent event) {
    byte[] metadata = event.event().metadata();
    String text = new String(metadata, StandardCharsets.ISO_8859_1);
    if (text.startsWith("{") && text.contains("\"$subject\":\"")) {
      return true; // Workers ask for every event, and a nested field only causes needless care.
    }
    return (text.contains(SUBJECT) || text.contains("\\u00"))
        && StreamMetadata.parse(metadata).path(SUBJECT).isString();
  }

  /** Adds the position of the event whose personal data a new event copies, if there is one. */
  public static byte[] derived(byte[] metadata, long position) {
    return position >= 0 && StreamMetadata.parse(metadata) instanceof ObjectNode document
        ? JsonMapper.shared().writeValueAsBytes(document.put(DERIVED_FROM, position))
        : metadata;
  }

  /** Returns the position that {@link #derived} has added, or -1. */
  public static long derivedFrom(byte[] metadata) {
    return StreamMetadata.parse(metadata).path(DERIVED_FROM).asLong(-1);
  }

  /** Returns an event with a subject as it is read after the erasure. */
  public static RecordedEvent erased(RecordedEvent event) {
    return erased(event, StreamMetadata.parse(event.event().metadata()).path(SUBJECT).asString());
  }

  /** Returns any event as it is read after it has been erased as data of this subject. */
  public static RecordedEvent erased(RecordedEvent event, String subject) {
    ProposedEvent old = event.event();
    ObjectNode marked =
        StreamMetadata.parse(old.metadata()) instanceof ObjectNode document
            ? document
            : JsonMapper.shared().createObjectNode();
    marked.put(SUBJECT, subject).put("$shredded", true);
    return new RecordedEvent(
        event.position(),
        event.stream(),
        event.revision(),
        event.created(),
        new ProposedEvent(
            old.id(),
            old.type(),
            old.contentType(),
            new byte[0],
            JsonMapper.shared().writeValueAsBytes(marked),
            old.tags()));
  }
}
