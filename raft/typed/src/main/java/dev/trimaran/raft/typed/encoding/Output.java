package dev.trimaran.raft.typed.encoding;

import java.io.OutputStream;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Writes one value.
 *
 * <p>A mutable object with several references is written once, as {@code {"@":1,"=":...}}, and its
 * further references as {@code {"@":1}}. The first pass assumes that there is no such object. If it
 * finds any, its bytes are discarded, and a second pass numbers exactly those objects. A tree is
 * therefore written once, and a reader keeps a table of only the shared objects.
 */
final class Output {

  static final String NUMBER = "@";
  static final String CONTENT = "=";

  enum Form {
    /** The form of releases before 0.9.0, which repeats a shared object. */
    VERSION_1,
    /** Version 1 with ordered sets and maps, so that equal values have equal text. */
    CANONICAL,
    CURRENT
  }

  final Form form;

  /** The field that is being written, for errors. */
  @Nullable Field field;

  /** For each field, the number of references to objects that had already been written. */
  final Map<@Nullable Field, Integer> references = new HashMap<>();

  /** The mutable objects that the first pass has finished. A cycle ends at the nesting limit. */
  private @Nullable Map<Object, Shape> seen = new IdentityHashMap<>(4);

  /** The number of each shared object, which is 0 until the second pass has reached it. */
  private final Map<Object, Integer> numbers = new IdentityHashMap<>(0);

  private int lastNumber;

  @SuppressWarnings("NullAway.Init") // Each pass sets it.
  JsonGenerator json;

  Output(Form form) {
    this.form = form;
  }

  /** Writes the value to a stream from the supplier, and returns that stream. */
  <S extends OutputStream> S writeRoot(Shape shape, @Nullable Object value, Supplier<S> streams) {
    S stream = streams.get();
    writePass(shape, value, stream);
    if (!numbers.isEmpty()) {
      seen = null;
      stream = streams.get();
      writePass(shape, value, stream);
    }
    return stream;
  }

  private void writePass(Shape shape, @Nullable Object value, OutputStream stream) {
    try (JsonGenerator generator =
        ValueCodec.JSON.createGenerator(ObjectWriteContext.empty(), stream)) {
      json = generator;
      write(shape, value);
    } catch (StreamConstraintsException e) {
      throw unstorable(ValueCodec.TOO_DEEP);
    }
  }

  void write(Shape shape, @Nullable Object value) {
    if (value == null) {
      json.writeNull();
    } else if (form != Form.CURRENT || !shape.isMutable(value)) {
      shape.write(value, this);
    } else if (seen != null) {
      writeOrRecord(shape, value, seen);
    } else if (numbers.containsKey(value)) {
      writeShared(shape, value);
    } else {
      shape.write(value, this);
    }
  }

  private void writeOrRecord(Shape shape, Object value, Map<Object, Shape> finished) {
    Shape first = finished.get(value);
    if (first == null) {
      shape.write(value, this);
      finished.put(value, shape);
    } else if (shape.canShare(first, value)) {
      numbers.put(value, 0);
      references.merge(field, 1, Integer::sum);
      json.writeNull();
    } else {
      throw unstorable(
          "shares a collection with a field of another type; declare the same type for both");
    }
  }

  private void writeShared(Shape shape, Object value) {
    int number = numbers.getOrDefault(value, 0);
    json.writeStartObject().writeName(NUMBER);
    if (number == 0) {
      lastNumber++;
      numbers.put(value, lastNumber);
      json.writeNumber(lastNumber).writeName(CONTENT);
      shape.write(value, this);
    } else {
      json.writeNumber(number);
    }
    json.writeEndObject();
  }

  IllegalArgumentException unstorable(String reason) {
    return new IllegalArgumentException(Structure.label(field) + " " + reason);
  }
}
