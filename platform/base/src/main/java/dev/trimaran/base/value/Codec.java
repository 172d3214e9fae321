package dev.trimaran.base.value;

/**
 * Converts keys or values to bytes and back. Maps, the distributed cache, the embedded cache and
 * the Spring Boot starter all accept this type. Its subinterfaces in {@code
 * dev.trimaran.client.api} and {@code dev.trimaran.cache.node} only add factory methods.
 *
 * <p>An implementation must be thread-safe. A codec for keys must give equal keys the same bytes in
 * every process, and unequal keys different bytes.
 */
public interface Codec<T> {
  /** Returns the bytes to store, or throws an unchecked exception if the value cannot be stored. */
  byte[] encode(T value);

  /** Returns the value of stored bytes, or throws an unchecked exception if they are invalid. */
  T decode(byte[] bytes);
}
