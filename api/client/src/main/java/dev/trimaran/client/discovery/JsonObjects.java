package dev.trimaran.client.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads the small documents of discovery without Jackson's mapper, which is slow to load. */
final class JsonObjects {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonObjects() {}

  /** Returns a tree of maps, lists and strings, which is empty unless the text is a JSON object. */
  static Map<?, ?> read(String text) {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), text)) {
      return in.nextToken() == JsonToken.START_OBJECT ? (Map<?, ?>) value(in) : Map.of();
    } catch (JacksonException e) {
      return Map.of();
    }
  }

  private static Object value(JsonParser in) {
    if (in.isExpectedStartObjectToken()) {
      Map<String, Object> fields = new HashMap<>();
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        in.nextToken();
        fields.put(name, value(in));
      }
      return fields;
    }
    if (in.isExpectedStartArrayToken()) {
      List<Object> elements = new ArrayList<>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        elements.add(value(in));
      }
      return elements;
    }
    return in.getString();
  }
}
