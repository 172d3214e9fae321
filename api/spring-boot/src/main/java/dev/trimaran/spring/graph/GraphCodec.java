package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Difference;
import dev.trimaran.base.value.Codec;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Encodes any objects by their fields. This class is thread-safe. */
public final class GraphCodec implements Codec<Object> {
  private static final CopyRules EXACT = new CopyRules();

  /**
   * The bytes of a value, and the form of its graph.
   *
   * @param treeBytes the size that the bytes would have if every shared object were repeated
   * @param isImmutable whether no part of a copy can be changed
   * @param refillsTransients whether a copy can recompute a transient field that the bytes omit
   * @param copy the copy that was compared with the value, or null if no comparison was needed
   */
  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  public record Encoded(
      byte[] bytes,
      boolean hasCycle,
      long treeBytes,
      boolean isImmutable,
      boolean refillsTransients,
      @Nullable Object copy) {}

  private final Forms forms;

  /**
   * Creates a codec. The beans supply Hibernate's session factories, if the application has any.
   */
  public GraphCodec(BeanFactory beans) {
    this(new Forms(beans));
  }

  private GraphCodec(Forms forms) {
    this.forms = forms;
  }

  /** Returns a codec whose entries only that codec reads, so that enums keep their hash codes. */
  public GraphCodec local() {
    return new GraphCodec(forms.local());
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
    return requireNonNull(write(value, new GraphWriter(forms, false)));
  }

  private @Nullable Encoded write(Object value, GraphWriter out) {
    Difference difference;
    Object copy;
    try {
      out.write(value, "");
      if (out.hasDeclined()) {
        return null;
      }
      if (out.isExact()) {
        return out.result(null);
      }
      copy = read(ByteBuffer.wrap(out.bytes.copy()));
      difference = Comparison.between(value, copy, new CopyRules.Restored(forms.isLocal));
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
    return out.result(copy);
  }

  /** Like {@link #write}, but returns null if Java serialization is preferable for some part. */
  public @Nullable Encoded writeOrDecline(Object value) {
    return write(value, new GraphWriter(forms, true));
  }

  @Override
  public Object decode(byte[] bytes) {
    return decode(ByteBuffer.wrap(bytes));
  }

  /** Decodes the remaining bytes of a buffer, without modifying the buffer. */
  public Object decode(ByteBuffer bytes) {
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

  private Object read(ByteBuffer bytes) throws DecodeException {
    var in = new GraphReader(forms, bytes);
    Object value = requireNonNull(in.read(), "the entry is null");
    in.bytes.end();
    return value;
  }
}
