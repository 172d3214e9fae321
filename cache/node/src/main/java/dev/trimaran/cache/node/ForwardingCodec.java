package dev.trimaran.cache.node;

/** Gives any codec the type that {@link CacheSettings} declares. */
record ForwardingCodec<T>(dev.trimaran.base.value.Codec<T> target) implements Codec<T> {
  @Override
  public byte[] encode(T value) {
    return target.encode(value);
  }

  @Override
  public T decode(byte[] bytes) {
    return target.decode(bytes);
  }
}
