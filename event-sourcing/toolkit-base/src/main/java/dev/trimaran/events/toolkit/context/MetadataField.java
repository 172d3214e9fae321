package dev.trimaran.events.toolkit.context;

import dev.trimaran.events.toolkit.log.ProposedEvent;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored form of {@link Metadata}. The entries have an object of their own, so that the fields
 * of other clients are never copied to new events.
 */
final class MetadataField {
  private static final String NAME = "trimaranMetadata";
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private MetadataField() {}

  static Metadata read(byte[] stored) {
    // Workers ask for every event, so avoid parsing metadata that lacks the field.
    return new String(stored, StandardCharsets.ISO_8859_1).contains(NAME)
        ? read(parse(stored))
        : Metadata.NONE;
  }

  private static Metadata read(JsonNode document) {
    var entries = new TreeMap<String, String>();
    for (var entry : document.path(NAME).properties()) {
      if (!entry.getValue().isString()) {
        return Metadata.NONE;
      }
      entries.put(entry.getKey(), entry.getValue().stringValue());
    }
    try {
      return new Metadata(entries);
    } catch (IllegalArgumentException e) {
      return Metadata
          .NONE; // A stored event cannot be corrected, so a failure would stop its stream.
    }
  }

  static ProposedEvent write(ProposedEvent event, Metadata added) {
    JsonNode stored =
        event.metadata().length == 0 ? MAPPER.createObjectNode() : parse(event.metadata());
    if (!(stored instanceof ObjectNode document)) {
      throw new IllegalArgumentException(
          "cannot add the metadata keys "
              + added.asMap().keySet()
              + " to an event of type "
              + event.type()
              + ", because its metadata is not a JSON object: change the serializer, or write the event"
              + " inside Metadata.NONE.call");
    }
    var entries = new TreeMap<>(read(document).asMap());
    entries.putAll(added.asMap());
    new Metadata(entries).asMap().forEach(document.putObject(NAME)::put);
    return new ProposedEvent(
        event.id(),
        event.type(),
        event.contentType(),
        event.data(),
        MAPPER.writeValueAsBytes(document),
        event.tags());
  }

  private static JsonNode parse(byte[] stored) {
    try {
      return MAPPER.readTree(stored);
    } catch (JacksonException e) {
      return MAPPER.missingNode();
    }
  }
}
