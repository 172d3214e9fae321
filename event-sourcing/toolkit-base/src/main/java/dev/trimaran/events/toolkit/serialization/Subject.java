package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads and writes an event's data subject, which is the person that the event's data is about.
 * {@code EventLog.forget} erases the data of all of the subject's events in one operation.
 */
public final class Subject {

  private static final String METADATA_FIELD = "$subject";

  private Subject() {}

  /** Returns the event's data subject, or null if it has none or the subject has been erased. */
  public static @Nullable String of(RecordedEvent event) {
    byte[] metadata = event.event().metadata();
    if (!new String(metadata, StandardCharsets.ISO_8859_1).contains(METADATA_FIELD)
        || Shredded.is(event)) {
      return null;
    }
    try {
      JsonNode subject = PlainJson.MAPPER.readTree(metadata).path(METADATA_FIELD);
      return subject.isString() ? subject.stringValue() : null;
    } catch (JacksonException e) {
      return null; // another client wrote metadata that is not JSON
    }
  }

  /**
   * Returns metadata that names the given data subject, or an empty array if the subject is null.
   */
  public static byte[] metadata(@Nullable String subject) {
    return subject == null
        ? new byte[0]
        : PlainJson.MAPPER.writeValueAsBytes(
            PlainJson.MAPPER.createObjectNode().put(METADATA_FIELD, subject));
  }
}
