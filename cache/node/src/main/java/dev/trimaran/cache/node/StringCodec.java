package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Utf8;

/** UTF-8 strings. The cache recognizes this codec, and decodes a hit without copying it first. */
enum StringCodec implements Codec<String> {
  INSTANCE;

  @Override
  public byte[] encode(String text) {
    return Utf8.encode(text);
  }

  @Override
  public String decode(byte[] bytes) {
    return new String(bytes, UTF_8);
  }
}
