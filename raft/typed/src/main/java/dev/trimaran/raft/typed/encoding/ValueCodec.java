package dev.trimaran.raft.typed.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Difference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Encodes the values of one declared type as a version byte followed by JSON. Thread-safe. All
 * methods report failures as an {@link IllegalArgumentException}.
 *
 * @param <T> the declared type
 */
public final class ValueCodec<T> {

  /** The byte 2 starts a log entry with a time, so no value has that version. */
  public static final int VERSION = 3;

  /** The version of the releases before 0.9.0, whose data keeps their rules for reading. */
  private static final int FIRST_VERSION = 1;

  /** The maximum nesting of JSON arrays and objects. It also ends the encoding of a cycle. */
  static final int MAX_DEPTH = 200;

  static final String TOO_DEEP =
      "contains itself or is nested more than "
          + MAX_DEPTH
          + " levels deep; store the ID of the other object instead of a reference to it";

  // The reader must accept everything that the writer produces, including unpaired surrogates.
  static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxNestingDepth(2 * MAX_DEPTH)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();

  private final Shapes shapes;
  private final Shape shape;
  private final Output.Form form;

  /** Computed at its first use, because that calls the application's constructors. */
  private volatile byte @Nullable [] trailer;

  /**
   * Checks a type and all types that it contains. Errors refer to the value by its {@code role}.
   */
  public ValueCodec(Type type, String role) {
    shapes = new Shapes(true);
    shape = shapes.of(type, role);
    form = Output.Form.CURRENT;
  }

  private ValueCodec(Shapes shapes, Shape shape) {
    this.shapes = shapes;
    this.shape = shape;
    form = Output.Form.VERSION_1;
  }

  /** Returns a codec that writes what release 0.8.0 can read. Every codec reads both versions. */
  public ValueCodec<T> inVersion1() {
    return new ValueCodec<>(shapes, shape);
  }

  /** Returns the codec of release 0.4.0, which restores enum maps and sets with insertion order. */
  public static <T> ValueCodec<T> withUnsortedEnums(Class<T> type) {
    var shapes = new Shapes(false);
    return new ValueCodec<>(shapes, shapes.of(type, type.getName()));
  }

  /** Calls the constructor of a plain class. */
  public static <T> T newInstance(Class<T> type) {
    return type.cast(Structure.of(type).create(new HashMap<>(), false));
  }

  public byte[] encode(T value) {
    return write(value, new Output(form), ByteArrayOutputStream::new).toByteArray();
  }

  /** Encodes a value, and throws unless decoding gives an equal value. */
  public byte[] encodeChecked(T value) {
    var out = new Output(form);
    byte[] encoded = write(value, out, ByteArrayOutputStream::new).toByteArray();
    T restored = decode(encoded);
    Difference difference = Comparison.between(value, restored, Comparison.Rules.DEFAULT);
    if (difference != null) {
      throw new IllegalArgumentException(
          difference + "; let constructors keep their arguments unchanged");
    } else if (!out.references.isEmpty() && count(references(restored)) < count(out.references)) {
      throw new IllegalArgumentException(
          "an object that is shared with %s would be read back as two objects;"
                  .formatted(labels(out.references))
              + " let constructors keep their arguments instead of copying them");
    }
    return encoded;
  }

  /** Describes how a value differs from the value that it is restored as, or returns null. */
  public @Nullable String restoreProblem(T value) {
    try {
      encodeChecked(value);
      Map<@Nullable Field, Integer> lost = isCurrent() ? Map.of() : references(value);
      return lost.isEmpty()
          ? null
          : "an object that is shared with %s becomes two objects, because it was created before"
                  .formatted(labels(lost))
              + " all members ran Trimaran 0.9.0; join them again with a command after the upgrade";
    } catch (RuntimeException e) {
      return e.getMessage() == null ? e.toString() : e.getMessage();
    }
  }

  private Map<@Nullable Field, Integer> references(T value) {
    var out = new Output(Output.Form.CURRENT);
    out.writeRoot(shape, value, OutputStream::nullOutputStream);
    return out.references;
  }

  private static int count(Map<@Nullable Field, Integer> references) {
    return references.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static String labels(Map<@Nullable Field, Integer> references) {
    return references.keySet().stream().map(Structure::label).sorted().collect(joining(" or "));
  }

  /**
   * Returns whether a value can be encoded in version 1 within a size. The answer depends neither
   * on hash order nor on sharing, so it is the same on all nodes.
   */
  public boolean fitsInto(int maxBytes, T value) {
    var limited =
        new OutputStream() {
          private int size;

          @Override
          public void write(int unused) throws IOException {
            size++;
            if (size > maxBytes) {
              throw new IOException("the value is too large");
            }
          }
        };
    try {
      new Output(Output.Form.VERSION_1).writeRoot(shape, value, () -> limited);
      return true;
    } catch (JacksonException | IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Writes a value, and the trailer that lets older code ignore its {@link UnusedFields}.
   *
   * @param streams supplies an empty stream for each attempt
   * @return the stream that has the value
   */
  public <S extends OutputStream> S encodeState(T value, Supplier<S> streams) {
    byte[] known = trailer;
    if (known == null) {
      known = UnusedFields.trailer(shapes.all(), form).getBytes(UTF_8);
      trailer = known;
    }
    return append(write(value, new Output(form), streams), known);
  }

  private <S extends OutputStream> S write(T value, Output out, Supplier<S> streams) {
    byte[] version = {(byte) (isCurrent() ? VERSION : FIRST_VERSION)};
    return out.writeRoot(shape, value, () -> append(streams.get(), version));
  }

  private static <S extends OutputStream> S append(S stream, byte[] bytes) {
    try {
      stream.write(bytes);
      return stream;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether this codec writes the current version. */
  public boolean isCurrent() {
    return form == Output.Form.CURRENT;
  }

  public T decode(byte[] bytes) {
    return read(
        bytes.length < 2 ? 0 : bytes[0],
        () -> JSON.createParser(ObjectReadContext.empty(), bytes, 1, bytes.length - 1));
  }

  public T decode(InputStream bytes) {
    try {
      return read(bytes.read(), () -> JSON.createParser(ObjectReadContext.empty(), bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked") // the shape was derived from T
  private T read(int version, Supplier<JsonParser> parser) {
    if (version != VERSION && version != FIRST_VERSION) {
      throw new IllegalArgumentException(
          "the data is not in version 1 or 3 of the typed state machine format");
    }
    try (JsonParser json = parser.get()) {
      var in = new Input(json, version == VERSION);
      T value = (T) requireNonNull(in.readNext(shape));
      in.unused.verify(json);
      return value;
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("the data does not match the declared type: " + e, e);
    }
  }

  /** Returns JSON that does not depend on the iteration order of sets and maps, for comparisons. */
  public String canonicalText(T value) {
    return text(shape, value, Output.Form.CANONICAL);
  }

  static String text(Shape shape, @Nullable Object value, Output.Form form) {
    return new Output(form).writeRoot(shape, value, ByteArrayOutputStream::new).toString(UTF_8);
  }
}
