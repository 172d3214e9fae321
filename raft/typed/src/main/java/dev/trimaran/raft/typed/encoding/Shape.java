package dev.trimaran.raft.typed.encoding;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The JSON form of one declared type. */
interface Shape {

  /**
   * Writes a value that is not null.
   *
   * @param canonical whether to order the elements of sets and maps, so that equal values have
   *     equal text
   */
  void writeValue(Object value, JsonGenerator out, boolean canonical);

  /** Reads the value that starts at the current token, and stops at the value's last token. */
  Object readValue(JsonParser in);

  default void write(@Nullable Object value, JsonGenerator out, boolean canonical) {
    if (value == null) {
      out.writeNull();
    } else {
      writeValue(value, out, canonical);
    }
  }

  default @Nullable Object read(JsonParser in) {
    return in.currentToken() == JsonToken.VALUE_NULL ? null : readValue(in);
  }

  static void expect(JsonToken expected, @Nullable JsonToken actual) {
    if (actual != expected) {
      throw new IllegalArgumentException(
          "the data was written for another type: expected " + expected + ", but found " + actual);
    }
  }

  /** Looks up a name from the data among the names that a type declares. */
  static <T> T named(Map<String, T> declared, String name, Class<?> owner) {
    T found = declared.get(name);
    if (found == null) {
      throw unknown(declared, name, owner);
    }
    return found;
  }

  static RuntimeException unknown(Map<String, ?> declared, String name, Class<?> owner) {
    return new IllegalArgumentException(
        "%s has no '%s', only %s".formatted(owner.getSimpleName(), name, declared.keySet()));
  }
}
