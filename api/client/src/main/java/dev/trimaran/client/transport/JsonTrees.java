package dev.trimaran.client.transport;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads small JSON documents as maps, lists, strings, numbers, booleans and null. It uses only
 * Jackson's parser, because loading the mapper makes a short command 14% slower.
 */
public final class JsonTrees {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonTrees() {}

  /** Returns an empty map unless the text starts with a JSON object. */
  public static Map<?, ?> object(String text) {
    return read(text) instanceof Map<?, ?> object ? object : Map.of();
  }

  /** Returns an empty list unless the text starts with a JSON array. */
  public static List<?> array(String text) {
    return read(text) instanceof List<?> array ? array : List.of();
  }

  private static @Nullable Object read(String text) {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), text)) {
      return in.nextToken() == null ? null : value(in);
    } catch (JacksonException _) {
      return null;
    }
  }

  private static @Nullable Object value(JsonParser in) {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
          in.nextToken();
          fields.put(name, value(in));
        }
        yield fields;
      }
      case START_ARRAY -> {
        List<@Nullable Object> elements = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          elements.add(value(in));
        }
        yield elements;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getNumberValue();
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_NULL -> null;
      default -> in.getString();
    };
  }
}
