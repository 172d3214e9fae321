package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Difference;
import dev.trimaran.base.value.Codec;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Encodes any objects by their fields. This class is thread-safe. */
public final class GraphCodec implements Codec<Object> {
  /** Compares all fields, and never touches an association that has not been loaded. */
  private static final Comparison.Rules RULES =
      new Comparison.Rules() {
        @Override
        public boolean ignores(Object owner, Field field) {
          return false;
        }

        @Override
        public Object unwrap(Object value) {
          Object target = Wrappers.targetOf(value);
          return target == null ? LazyAssociations.withoutProxy(value) : unwrap(target);
        }

        @Override
        public Comparison.Verdict judge(@Nullable Object written, @Nullable Object read) {
          boolean isUnloaded = LazyAssociations.isUnloaded(written);
          if (isUnloaded != LazyAssociations.isUnloaded(read)) {
            return Comparison.Verdict.DIFFERENT;
          }
          return isUnloaded ? Comparison.Verdict.SAME : Comparison.Verdict.UNDECIDED;
        }
      };

  /**
   * The bytes of a value, and the form of its graph.
   *
   * @param treeBytes the size that the bytes would have if every shared object were repeated
   */
  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  public record Encoded(byte[] bytes, boolean hasCycle, long treeBytes) {}

  private final Forms forms;

  /**
   * Creates a codec. The beans supply Hibernate's session factories, if the application has any.
   */
  public GraphCodec(BeanFactory beans) {
    forms = new Forms(beans);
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
    return Comparison.between(value, copy, RULES);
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
      difference = difference(value, decode(encoded.bytes));
    } catch (UncacheableException e) {
      throw e.inside(Comparison.rootName(value));
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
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
      var in = new GraphReader(forms, bytes);
      Object value = requireNonNull(in.read(), "the entry is null");
      in.bytes.end();
      return value;
    } catch (DecodeException | StackOverflowError e) {
      throw new IllegalArgumentException("the entry is damaged or nested too deeply", e);
    }
  }
}
