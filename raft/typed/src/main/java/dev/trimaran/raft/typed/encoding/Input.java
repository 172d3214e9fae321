package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;

/** Reads one value, and restores the shared objects that {@link Output} has numbered. */
final class Input {

  /**
   * A shared object. If its first reference was in a dropped field, the shape is null and the value
   * is its JSON, because only the next reference reveals its type.
   */
  private record Shared(@Nullable Shape shape, Object value) {}

  /** False for version 1, which must be read as the releases before 0.9.0 read it. */
  final boolean isStrict;

  final UnusedFields unused = new UnusedFields();
  JsonParser json;

  /** The field that is being read, for errors. */
  @Nullable Field field;

  /** The element at index N is the object with the number N + 1, or null while it is being read. */
  private final List<@Nullable Shared> shared = new ArrayList<>();

  Input(JsonParser json, boolean isStrict) {
    this.json = json;
    this.isStrict = isStrict;
  }

  /** Reads the value that starts at the next token. */
  @Nullable Object readNext(Shape shape) {
    json.nextToken();
    return read(shape);
  }

  /** Reads the value that starts at the current token. */
  @Nullable Object read(Shape shape) {
    if (json.currentToken() == JsonToken.VALUE_NULL) {
      return null;
    }
    String name = json.currentToken() == JsonToken.START_OBJECT ? json.nextName() : null;
    return Output.NUMBER.equals(name) ? readShared(shape) : shape.read(this);
  }

  private Object readShared(Shape shape) {
    int index = json.nextIntValue(0) - 1;
    if (json.nextToken() == JsonToken.PROPERTY_NAME) {
      shared.add(null);
      shared.set(index, new Shared(shape, requireNonNull(readNext(shape))));
      json.nextToken();
    } else if (shared.get(index) instanceof Shared(Shape first, String text) && first == null) {
      JsonParser outer = json;
      json = ValueCodec.JSON.createParser(ObjectReadContext.empty(), text);
      shared.set(index, new Shared(shape, requireNonNull(readNext(shape))));
      json = outer;
    }
    Shared found = requireNonNull(shared.get(index));
    require(shape.canShare(requireNonNull(found.shape()), found.value()));
    return found.value();
  }

  /** Skips the value that starts at the next token, but keeps the shared objects in it. */
  void skipNext() {
    copyNext(Writer.nullWriter());
  }

  private void copyNext(Writer text) {
    try (JsonGenerator out = ValueCodec.JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      do {
        if (Output.CONTENT.equals(json.nextName())) {
          int index = shared.size();
          shared.add(null);
          var content = new StringWriter();
          copyNext(content);
          shared.set(index, new Shared(null, content.toString()));
        } else {
          copyToken(json, out);
        }
      } while (!out.streamWriteContext().inRoot());
    }
  }

  /** Copies the current token. A number keeps its digits. */
  static void copyToken(JsonParser in, JsonGenerator out) {
    if (in.currentToken().isNumeric()) {
      out.writeNumber(in.getString());
    } else {
      out.copyCurrentEvent(in);
    }
  }

  /** Returns whether the value that a shape is about to read is a JSON object. */
  boolean isObject() {
    return json.currentToken() == JsonToken.PROPERTY_NAME
        || json.currentToken() == JsonToken.END_OBJECT;
  }

  /** Throws unless the stored value fits the declared type. */
  void require(boolean fits) {
    if (!fits) {
      throw otherType(null);
    }
  }

  IllegalArgumentException otherType(@Nullable Exception cause) {
    String advice =
        field == null
            ? "the declared type; declare its former type again"
            : ("%s; declare its former type again, or discard the stored values: rename the field,"
                    + " and add @JsonIgnoreProperties(\"%s\") to its class")
                .formatted(field.getGenericType().getTypeName(), field.getName());
    return new IllegalArgumentException(
        Structure.label(field) + " has stored data that cannot be read exactly as " + advice,
        cause);
  }

  /** Returns the error for the name of an enum constant or of a sealed interface's subtype. */
  IllegalArgumentException unknown(Class<?> type, String name) {
    String declaration =
        type.isEnum()
            ? "enum %s { %s, ... }".formatted(type.getSimpleName(), name)
            : "record %s(...) implements %s".formatted(name, type.getSimpleName());
    return new IllegalArgumentException(
        "%s has no '%s', which is stored in %s; declare it: %s"
            .formatted(type.getSimpleName(), name, Structure.label(field), declaration));
  }
}
