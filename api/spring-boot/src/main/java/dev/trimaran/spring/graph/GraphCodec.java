package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Difference;
import dev.trimaran.base.value.Codec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Encodes any objects by their fields. This class is thread-safe. */
public final class GraphCodec implements Codec<Object> {
  private static final CopyRules EXACT = new CopyRules();
  private static final CopyRules RESTORED = new CopyRules.Restored();

  /**
   * The bytes of a value, and the form of its graph.
   *
   * @param treeBytes the size that the bytes would have if every shared object were repeated
   */
  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  public record Encoded(byte[] bytes, boolean hasCycle, long treeBytes) {}

  private final Forms forms;
  private final boolean isSameJvm;

  /**
   * Creates a codec. The beans supply Hibernate's session factories, if the application has any.
   */
  public GraphCodec(BeanFactory beans) {
    this(new Forms(beans), false);
  }

  private GraphCodec(Forms forms, boolean isSameJvm) {
    this.forms = forms;
    this.isSameJvm = isSameJvm;
  }

  /** Returns a codec for entries that stay in this JVM, where enums keep their hash codes. */
  public GraphCodec local() {
    return new GraphCodec(forms, true);
  }

  /** Allows entries to contain the classes that a type mentions. */
  public void declare(Type type) {
    if (type instanceof Class<?> named) {
      forms.add(named);
    } else {
      forms.declare(type);
    }
  }

  /** Returns how a hit would differ from a value, or null if it would not. */
  public static @Nullable Difference difference(Object value, Object copy) {
    return Comparison.between(value, copy, EXACT);
  }

  /**
   * Returns whether Java serialization has kept the fields of a value.
   *
   * @throws UncacheableException if the copy has invalid hash codes, or duplicates a singleton
   */
  public static boolean checkSerialized(Object value, Object copy, boolean ignoresTransients) {
    return Comparison.between(value, copy, new CopyRules.Serialized(ignoresTransients)) == null;
  }

  /** Returns bytes that decode to an equal value, or throws an {@link UncacheableException}. */
  @Override
  public byte[] encode(Object value) {
    return write(value).bytes;
  }

  /** Like {@link #encode}, and also describes the graph. */
  public Encoded write(Object value) {
    Difference difference;
    Encoded encoded;
    try {
      var out = new GraphWriter(forms);
      out.write(value, "");
      encoded = out.result();
      difference = Comparison.between(value, read(encoded.bytes), RESTORED);
    } catch (UncacheableException e) {
      throw e.inside(Comparison.rootName(value));
    } catch (StackOverflowError | InternalError e) { // Field.get wraps a stack overflow.
      throw new UncacheableException(Comparison.rootName(value) + GraphWriter.TOO_DEEP, e);
    } catch (DecodeException | RuntimeException | LinkageError | AssertionError e) {
      throw new UncacheableException(Comparison.rootName(value) + " cannot be copied: " + e, e);
    }
    if (difference != null) {
      throw new UncacheableException(difference.toString(), null);
    }
    return encoded;
  }

  @Override
  public Object decode(byte[] bytes) {
    try {
      return read(bytes);
    } catch (UncacheableException e) {
      throw new IllegalArgumentException("value" + e.getMessage(), e);
    } catch (DecodeException
        | StackOverflowError
        | InternalError
        | LinkageError
        | AssertionError e) {
      throw new IllegalArgumentException("the entry is damaged or nested too deeply", e);
    }
  }

  private Object read(byte[] bytes) throws DecodeException {
    var in = new GraphReader(forms, bytes, isSameJvm);
    Object value = requireNonNull(in.read(), "the entry is null");
    in.bytes.end();
    return value;
  }
}
