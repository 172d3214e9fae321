package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.ReadMeter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the data subject from an event's metadata, which is JSON by convention. The data subject is
 * the person whom the event is about, and is named by the {@code $subject} field.
 */
final class SubjectDocument {

  static final String SUBJECT = "$subject";
  static final String SHREDDED = "$shredded";
  private static final String DERIVED_FROM = "$derivedFrom";

  /** The length of a JSON Unicode escape sequence. */
  private static final int ESCAPE_BYTES = 6;

  private static final JsonMapper JSON = JsonMapper.shared();

  private SubjectDocument() {}

  /**
   * Returns the subject of an event that is about to be written, or null if the event has no
   * subject.
   *
   * @throws IllegalArgumentException if the metadata mentions {@code $subject} but is not valid
   *     JSON, or if the subject is not a string. Accepting such an event would store its data
   *     unencrypted
   */
  static @Nullable String subject(byte[] metadata) {
    if (!mentionsSubject(metadata)) {
      return null;
    }
    WriteMemory.reserveJsonTree(metadata);
    JsonNode subject;
    try {
      subject = JSON.readTree(metadata).get(SUBJECT);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "the event's metadata contains \"$subject\" but is not valid JSON, so the data subject"
              + " cannot be determined: "
              + e.getOriginalMessage(),
          e);
    }
    if (subject == null || subject.isNull()) {
      return null;
    }
    Checks.argument(subject.isString(), SUBJECT + " in an event's metadata must be a string");
    return subject.stringValue();
  }

  /** Returns the subject of a stored event, or null if it has none. */
  static @Nullable String storedSubject(byte[] metadata) {
    ObjectNode document = mentionsSubject(metadata) ? read(metadata) : null;
    JsonNode subject = document == null ? null : document.get(SUBJECT);
    return subject == null || !subject.isString() ? null : subject.stringValue();
  }

  /** Returns the position of the event whose personal data this event copies, or -1. */
  static long derivedFrom(byte[] metadata) {
    ObjectNode document =
        new String(metadata, UTF_8).contains(DERIVED_FROM) ? read(metadata) : null;
    return document == null ? -1 : document.path(DERIVED_FROM).asLong(-1);
  }

  /** Returns the metadata with {@code $shredded} added, for an event whose key was deleted. */
  static byte[] shredded(byte[] metadata) {
    ReadMeter.reserve(3L * metadata.length); // the new text and its bytes

    ObjectNode document = read(metadata);
    if (document == null) {
      return metadata;
    }
    document.put(SHREDDED, true);
    return JSON.writeValueAsString(document).getBytes(UTF_8);
  }

  private static @Nullable ObjectNode read(byte[] metadata) {
    WriteMemory.reserveJsonTree(metadata);
    try {
      return JSON.readTree(metadata) instanceof ObjectNode object ? object : null;
    } catch (JacksonException e) {
      return null; // the event was not encrypted
    }
  }

  /**
   * Returns whether the metadata contains the JSON string {@code "$subject"}. This quick check
   * avoids parsing metadata that cannot name a subject.
   */
  private static boolean mentionsSubject(byte[] metadata) {
    for (int offset = 0; offset < metadata.length - SUBJECT.length(); offset++) {
      if (metadata[offset] == '"' && isSubjectKey(metadata, offset + 1)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the JSON string that starts at an offset is {@code $subject}. Each character
   * may be written literally or as a Unicode escape. JSON has no other escape for these characters.
   */
  private static boolean isSubjectKey(byte[] json, int from) {
    int offset = from;
    for (int i = 0; i < SUBJECT.length(); i++) {
      char letter = SUBJECT.charAt(i);
      if (offset < json.length && json[offset] == letter) {
        offset++;
      } else if (isEscapeOf(json, offset, letter)) {
        offset += ESCAPE_BYTES;
      } else {
        return false;
      }
    }
    return offset < json.length && json[offset] == '"';
  }

  private static boolean isEscapeOf(byte[] json, int offset, char letter) {
    if (offset + ESCAPE_BYTES > json.length || json[offset] != '\\' || json[offset + 1] != 'u') {
      return false;
    }
    int code = 0;
    for (int i = offset + 2; i < offset + ESCAPE_BYTES; i++) {
      int digit = Character.digit(json[i], 16);
      if (digit < 0) {
        return false;
      }
      code = code << 4 | digit;
    }
    return code == letter;
  }
}
