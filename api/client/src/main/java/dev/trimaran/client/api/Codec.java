package dev.trimaran.client.api;

import dev.trimaran.client.codec.Encoding;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.function.Function;

/**
 * Creates {@linkplain dev.trimaran.base.value.Codec codecs}, for maps and for both kinds of cache.
 *
 * <p>For Kotlin classes, the default codec uses {@code tools.jackson.module:jackson-module-kotlin}
 * if it is present. With the module, values can contain value classes, {@code Pair}, lazy
 * properties and names such as {@code isActive}.
 *
 * <p>Keys, and values that do not need the module, have the same JSON with and without it. Other
 * values can be misread without the module, so add it to every instance before you store them.
 *
 * <p>On the module path, require {@code tools.jackson.module.kotlin}. Value classes also need
 * {@code --add-reads tools.jackson.module.kotlin=YOUR_MODULE}.
 */
public interface Codec<T> extends dev.trimaran.base.value.Codec<T> {
  /**
   * Returns the default codec of a class. Strings are stored as UTF-8, byte arrays unchanged, UUIDs
   * and enum constants as plain text, and everything else, including numbers, as JSON. No class is
   * ever loaded by a name in the data.
   *
   * <p>A value that would not be read back equal is rejected with the code {@code CANNOT_ENCODE},
   * unless {@code transient} or one of Jackson's annotations asks for the difference.
   *
   * <p>A field that a stored value lacks gets its default, and an unknown field is ignored. Both
   * together fail with the code {@code CANNOT_DECODE}, as does a value that the field's type cannot
   * hold exactly. Declare a renamed field with {@code @JsonAlias("oldName")}, and a dropped field
   * with {@code @JsonIgnoreProperties("oldName")} on the class.
   */
  static <T> Codec<T> of(Class<T> type) {
    return of((Type) type);
  }

  /**
   * Like {@link #of(Class)}, for a generic type such as {@code List<Invoice>}, which must be {@code
   * T}.
   */
  static <T> Codec<T> of(Type type) {
    return new DefaultCodec<>(Encoding.of(type));
  }

  /** Returns a codec that consists of two functions. */
  static <T> Codec<T> of(Function<T, byte[]> encoder, Function<byte[], T> decoder) {
    Objects.requireNonNull(encoder, "encoder");
    Objects.requireNonNull(decoder, "decoder");
    return new Codec<>() {
      @Override
      public byte[] encode(T value) {
        return encoder.apply(value);
      }

      @Override
      public T decode(byte[] bytes) {
        return decoder.apply(bytes);
      }
    };
  }
}
