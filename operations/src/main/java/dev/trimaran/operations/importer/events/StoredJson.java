package dev.trimaran.operations.importer.events;

import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the JSON in KurrentDB's system streams. As in KurrentDB, names are case-insensitive. */
final class StoredJson {
  private StoredJson() {}

  /** Returns an event's data, or a missing node if the data is not JSON. */
  static JsonNode of(LogEvent event) {
    try {
      return JsonMapper.shared().readTree(event.content().getEvent().getData().toByteArray());
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }

  /** Returns a string field, or an empty string if there is none. */
  static String text(JsonNode object, String name) {
    JsonNode value = field(object, name);
    return value.isString() ? value.asString() : "";
  }

  static JsonNode field(JsonNode object, String name) {
    return object.properties().stream()
        .filter(property -> property.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(MissingNode.getInstance());
  }
}
