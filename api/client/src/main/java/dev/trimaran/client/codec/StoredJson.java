package dev.trimaran.client.codec;

import dev.trimaran.json.Notation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Splits and joins the text of JSON. */
final class StoredJson {
  private static final JsonMapper MAPPER = Notation.ENTRIES.mapper();

  private StoredJson() {}

  /**
   * Splits an object by property name, or an array by index. Each part keeps its exact text,
   * whereas a tree would convert its numbers. Any other value has no parts.
   */
  static Map<String, String> parts(String json) {
    Map<String, String> parts = new LinkedHashMap<>();
    try (JsonParser in = MAPPER.createParser(json.toCharArray())) {
      boolean hasParts = in.nextToken().isStructStart();
      while (hasParts && !in.nextValue().isStructEnd()) {
        String name = isObject(json) ? in.currentName() : String.valueOf(parts.size());
        int start = (int) in.currentTokenLocation().getCharOffset();
        if (in.currentToken().isStructStart() || in.hasToken(JsonToken.VALUE_STRING)) {
          in.skipChildren().finishToken();
          parts.put(name, json.substring(start, (int) in.currentLocation().getCharOffset()));
        } else {
          parts.put(name, in.getString());
        }
      }
    }
    return parts;
  }

  static boolean isObject(String json) {
    return json.startsWith("{");
  }

  /** The inverse of {@link #parts}, for an object. */
  static String object(Map<String, String> properties) {
    var json = new StringJoiner(",", "{", "}");
    properties.forEach((name, value) -> json.add(MAPPER.writeValueAsString(name) + ":" + value));
    return json.toString();
  }
}
