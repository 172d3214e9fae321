package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts an {@link EventContext} (correlation id, causation id and trace context) to and from an
 * event's JSON metadata. The field names are the same as in KurrentDB's clients.
 */
final class EventMetadata {

  private static final String CORRELATION = "$correlationId";
  private static final String CAUSATION = "$causationId";

  /**
   * The metadata field for the trace context. Its name is defined by W3C Trace Context, section
   * 3.2.
   */
  private static final String TRACE_PARENT = "traceparent";

  /**
   * The metadata field for the schema version of the event's type. The field is omitted for version
   * 1, which most events have.
   */
  private static final String VERSION = "schemaVersion";

  /**
   * The metadata field for the name of the Java class that was serialized. It shows in the error
   * for an event that another application wrote under the same type name.
   */
  private static final String CLASS = "javaClass";

  private EventMetadata() {}

  static byte[] write(
      JsonMapper mapper,
      UUID id,
      EventContext context,
      int version,
      String className,
      @Nullable String subject) {
    var bytes = new ByteArrayOutputStream(128);
    try (JsonGenerator json = mapper.createGenerator(bytes)) {
      json.writeStartObject();
      json.writeStringProperty(CORRELATION, context.correlationId().orElseGet(id::toString));
      context.causationId().ifPresent(value -> json.writeStringProperty(CAUSATION, value));
      context.traceParent().ifPresent(value -> json.writeStringProperty(TRACE_PARENT, value));
      if (version > 1) {
        json.writeNumberProperty(VERSION, version);
      }
      json.writeStringProperty(CLASS, className);
      if (subject != null) {
        json.writeStringProperty(SubjectMetadata.SUBJECT, subject);
      }
      json.writeEndObject();
    }
    return bytes.toByteArray();
  }

  /**
   * Reads the context. If the metadata is not JSON, which is possible for events from other
   * clients, the context is empty.
   */
  static EventContext read(JsonMapper mapper, byte[] metadata) {
    JsonNode root = parse(mapper, metadata);
    return new EventContext(
        text(root, CORRELATION), text(root, CAUSATION), text(root, TRACE_PARENT));
  }

  /** Returns the schema version of the event, starting at 1. */
  static int version(JsonMapper mapper, byte[] metadata) {
    // This runs for every event, so avoid parsing metadata that does not contain the field name.
    if (!new String(metadata, StandardCharsets.ISO_8859_1).contains(VERSION)) {
      return 1;
    }
    return Math.max(1, parse(mapper, metadata).path(VERSION).asInt(1));
  }

  /** Returns the name of the class that the event was serialized from, or null if it is unknown. */
  static @Nullable String classOf(JsonMapper mapper, byte[] metadata) {
    return new String(metadata, StandardCharsets.ISO_8859_1).contains(CLASS)
        ? text(parse(mapper, metadata), CLASS).orElse(null)
        : null;
  }

  private static JsonNode parse(JsonMapper mapper, byte[] metadata) {
    try {
      return mapper.readTree(metadata);
    } catch (JacksonException e) {
      return mapper.createObjectNode();
    }
  }

  private static Optional<String> text(JsonNode root, String name) {
    JsonNode value = root.get(name);
    return value != null && value.isString() ? Optional.of(value.stringValue()) : Optional.empty();
  }
}
