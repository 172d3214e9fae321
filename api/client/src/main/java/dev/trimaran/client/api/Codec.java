package dev.trimaran.client.api;

import dev.trimaran.client.codec.Encoding;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts keys or values to bytes and back. An implementation must be thread-safe. A codec for
 * keys must give equal keys the same bytes in every process.
 */
public interface Codec<T> {

  /** Returns the bytes to store. */
  byte[] encode(T value);

  /** Returns the value of stored bytes, or throws an unchecked exception if they are invalid. */
  T decode(byte[] bytes);

  /**
   * Returns the default codec of a class. Strings are stored as UTF-8, byte arrays unchanged, UUIDs
   * and enum constants as plain text, and everything else, including numbers, as JSON. Unknown JSON
   * properties are ignored. No class is ever loaded by a name in the data.
   */
  static <T> Codec<T> of(Class<T> type) {
    return of((Type) type);
  }

  /**
   * Like {@link #of(Class)}, for a generic type such as {@code List<Invoice>}, which must be {@code
   * T}.
   */
  @SuppressWarnings("unchecked")
  static <T> Codec<T> of(Type type) {
    Encoding encoding = Encoding.of(type);
    return of(encoding::encode, bytes -> (T) encoding.decode(bytes));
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
