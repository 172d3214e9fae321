package dev.trimaran.client.api;

import dev.trimaran.client.codec.Encoding;

/** The result of {@link Codec#of(Class)}. */
record DefaultCodec<T>(Encoding encoding) implements Codec<T>, Encoding.Source {
  @Override
  public byte[] encode(T value) {
    return encoding.encode(value);
  }

  @Override
  @SuppressWarnings("unchecked") // The encoding was derived from T.
  public T decode(byte[] bytes) {
    return (T) encoding.decode(bytes);
  }
}
