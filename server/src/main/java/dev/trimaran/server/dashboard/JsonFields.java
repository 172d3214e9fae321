package dev.trimaran.server.dashboard;

import dev.trimaran.base.Checks;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** Reads the JSON that users have written without a tree, which can take 50 times its size. */
final class JsonFields {

  /** Bounds the fixed cost of the fields, which exceeds what a request reserves for short ones. */
  static final int MAX_FIELDS = 100;

  private static final int MAX_FIELD_CHARS = 64 << 10;
  private static final JsonMapper REQUESTS = mapper(Request.MAX_BODY_BYTES);
  private static final JsonMapper EVENTS = mapper(MAX_FIELD_CHARS);

  private JsonFields() {}

  /** By default, Jackson retains thousands of field names from earlier documents, however long. */
  private static JsonMapper mapper(int maxStringChars) {
    return new JsonMapper(
        JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(
                StreamReadConstraints.builder().maxStringLength(maxStringChars).build())
            .build());
  }

  /**
   * Returns the fields of a request's body.
   *
   * @throws IllegalArgumentException if a field is an array or an object, or there are too many
   */
  static Map<String, String> ofRequest(byte[] json) {
    Map<String, String> fields = new HashMap<>();
    read(REQUESTS, json, name -> true, fields);
    return fields;
  }

  /** Returns a short top-level field of an event, or an empty string. An event may be any bytes. */
  static String ofEvent(byte[] json, String name) {
    try {
      Map<String, String> fields = new HashMap<>();
      read(EVENTS, json, name::equals, fields);
      return fields.getOrDefault(name, "");
    } catch (JacksonException | IllegalArgumentException e) {
      return "";
    }
  }

  static boolean isJson(byte[] json) {
    try {
      return read(REQUESTS, json, name -> false, Map.of());
    } catch (JacksonException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Adds the wanted fields to a map, and returns whether the text contains a value. */
  private static boolean read(
      JsonMapper mapper, byte[] json, Predicate<String> isWanted, Map<String, String> fields) {
    try (JsonParser parser = mapper.createParser(json)) {
      JsonToken first = parser.nextToken();
      while (first == JsonToken.START_OBJECT && parser.nextName() != null) {
        String name = parser.currentName();
        JsonToken value = parser.nextToken();
        if (isWanted.test(name)) {
          Checks.argument(value.isScalarValue(), "a field must not be an array or an object");
          fields.put(name, parser.getValueAsString(""));
          Checks.argument(
              fields.size() <= MAX_FIELDS,
              "it has more than " + MAX_FIELDS + " fields; send only those that the route uses");
        }
        parser.skipChildren();
      }
      parser.skipChildren();
      Checks.argument(parser.nextToken() == null, "the JSON value is followed by more text");
      return first != null;
    }
  }
}
