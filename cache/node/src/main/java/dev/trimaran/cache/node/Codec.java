package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/** Creates {@linkplain dev.trimaran.base.value.Codec codecs} that need no JSON library. */
public interface Codec<T> extends dev.trimaran.base.value.Codec<T> {
  @Override
  byte[] encode(T value);

  /**
   * Decodes a key or value. The bytes may be invalid, because Redis clients can store arbitrary
   * data. Any exception that this method throws is propagated to the code that called the {@link
   * Cache} method.
   */
  @Override
  T decode(byte[] bytes);

  /** Returns a codec for strings, encoded as UTF-8. It rejects an unpaired surrogate. */
  static Codec<String> strings() {
    return StringCodec.INSTANCE;
  }

  /**
   * Returns a codec for 64-bit integers, encoded as decimal digits so that {@code INCR} works on
   * them.
   */
  static Codec<Long> integers() {
    return new Codec<>() {
      @Override
      public byte[] encode(Long value) {
        return value.toString().getBytes(UTF_8);
      }

      @Override
      public Long decode(byte[] bytes) {
        return Long.valueOf(new String(bytes, UTF_8));
      }
    };
  }

  /**
   * Returns a codec for raw bytes. Use it only for values, because arrays are not compared by
   * content.
   */
  static Codec<byte[]> bytes() {
    return new Codec<>() {
      @Override
      public byte[] encode(byte[] value) {
        return value.clone();
      }

      @Override
      public byte[] decode(byte[] bytes) {
        return bytes;
      }
    };
  }

  /** Returns a codec for raw bytes that can also be used for keys. */
  static Codec<ByteBuffer> buffers() {
    return new Codec<>() {
      @Override
      public byte[] encode(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        return bytes;
      }

      @Override
      public ByteBuffer decode(byte[] bytes) {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
      }
    };
  }
}
