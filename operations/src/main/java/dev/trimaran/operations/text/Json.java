package dev.trimaran.operations.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Writes a tree of maps, lists, strings, numbers and booleans as one line of JSON. It uses only
 * Jackson's generator, because loading the mapper makes a short command 14% slower.
 */
public final class Json {

  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();

  private Json() {}

  public static String write(@Nullable Object data) {
    var bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      write(out, data);
    }
    // The YAML output quotes its strings as JSON, and YAML forbids a literal DEL character.
    return bytes.toString(UTF_8).replace("\u007f", "\\u007f");
  }

  private static void write(JsonGenerator out, @Nullable Object data) {
    switch (data) {
      case null -> out.writeNull();
      case Map<?, ?> map -> {
        out.writeStartObject();
        map.forEach((name, value) -> write(out.writeName(String.valueOf(name)), value));
        out.writeEndObject();
      }
      case List<?> list -> {
        out.writeStartArray();
        list.forEach(item -> write(out, item));
        out.writeEndArray();
      }
      case Number number -> out.writeNumber(number.toString());
      case Boolean truth -> out.writeBoolean(truth);
      default -> out.writeString(data.toString());
    }
  }
}
