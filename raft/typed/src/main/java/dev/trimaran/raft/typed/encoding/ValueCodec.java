package dev.trimaran.raft.typed.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Encodes the values of one declared type as a version byte followed by JSON. Thread-safe. All
 * methods report failures as an {@link IllegalArgumentException}.
 *
 * @param <T> the declared type
 */
public final class ValueCodec<T> {

  static final int VERSION = 1;

  /** The maximum nesting of JSON arrays and objects. It also ends the encoding of a cycle. */
  static final int MAX_DEPTH = 200;

  // The reader must accept everything that the writer produces, including unpaired surrogates.
  static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(Integer.MAX_VALUE)
                  .maxNestingDepth(2 * MAX_DEPTH)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();

  private final Shapes shapes;
  private final Shape shape;

  /** Computed at its first use, because that calls the application's constructors. */
  private volatile byte @Nullable [] trailer;

  /**
   * Checks a type and all types that it contains. Errors refer to the value by its {@code role}.
   */
  public ValueCodec(Type type, String role) {
    this(new Shapes(true), type, role);
  }

  private ValueCodec(Shapes shapes, Type type, String role) {
    this.shapes = shapes;
    this.shape = shapes.of(type, role);
  }

  /** Returns the codec of release 0.4.0, which restores enum maps and sets with insertion order. */
  public static <T> ValueCodec<T> withUnsortedEnums(Class<T> type) {
    return new ValueCodec<>(new Shapes(false), type, type.getName());
  }

  /**
   * Describes how a value differs from the value that its bytes restore, or returns null if it does
   * not.
   *
   * @param reportsSharing whether a mutable object that is referenced twice counts as a difference
   */
  public @Nullable String restoreProblem(T value, byte[] encoded, boolean reportsSharing) {
    try {
      return new RestoreRules(reportsSharing).problem(value, decode(encoded));
    } catch (RuntimeException e) {
      return e.toString();
    }
  }

  /** Calls the constructor of a plain class. */
  public static <T> T newInstance(Class<T> type) {
    return type.cast(Structure.of(type).create(new HashMap<>()));
  }

  public byte[] encode(T value) {
    var bytes = new ByteArrayOutputStream();
    bytes.write(VERSION);
    write(shape, value, bytes, false);
    return bytes.toByteArray();
  }

  /** Writes a value, and the trailer that lets older code ignore its {@link UnusedFields}. */
  public void encodeState(T value, OutputStream out) {
    byte[] known = trailer;
    if (known == null) {
      known = UnusedFields.trailer(shapes.all()).getBytes(UTF_8);
      trailer = known;
    }
    try {
      out.write(VERSION);
      write(shape, value, out, false);
      out.write(known);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public T decode(byte[] bytes) {
    checkVersion(bytes.length < 2 ? 0 : bytes[0]);
    return read(unused -> JSON.createParser(unused, bytes, 1, bytes.length - 1));
  }

  public T decode(InputStream bytes) {
    try {
      checkVersion(bytes.read());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return read(unused -> JSON.createParser(unused, bytes));
  }

  private static void checkVersion(int found) {
    if (found != VERSION) {
      throw new IllegalArgumentException(
          "the data is not in version " + VERSION + " of the typed state machine format");
    }
  }

  @SuppressWarnings("unchecked") // the shape was derived from T
  private T read(Function<UnusedFields, JsonParser> parser) {
    var unused = new UnusedFields();
    try (JsonParser in = parser.apply(unused)) {
      in.nextToken();
      T value = (T) shape.readValue(in);
      unused.verify(in);
      return value;
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("the data does not match the declared type: " + e, e);
    }
  }

  /** Returns JSON that does not depend on the iteration order of sets and maps, for comparisons. */
  public String canonicalText(T value) {
    return canonicalText(shape, value);
  }

  static String canonicalText(Shape shape, @Nullable Object value) {
    var bytes = new ByteArrayOutputStream();
    write(shape, value, bytes, true);
    return bytes.toString(UTF_8);
  }

  private static void write(
      Shape shape, @Nullable Object value, OutputStream bytes, boolean canonical) {
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      shape.write(value, out, canonical);
    } catch (StreamConstraintsException e) {
      throw tooDeep();
    }
  }

  static IllegalArgumentException tooDeep() {
    return new IllegalArgumentException(
        "a value contains itself or is nested more than "
            + MAX_DEPTH
            + " levels deep; refer to other objects by their IDs");
  }
}
