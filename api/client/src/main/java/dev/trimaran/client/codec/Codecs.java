package dev.trimaran.client.codec;

import dev.trimaran.base.value.Codec;
import org.jspecify.annotations.Nullable;

/** Encodes for a purpose. Only the default codecs distinguish the purposes; others are trusted. */
public final class Codecs {
  /** The code of the failure of a default codec to read stored bytes. */
  public static final String CANNOT_DECODE = "CANNOT_DECODE";

  private Codecs() {}

  /** Encodes a key without checks, so that any entry of release 0.4.0 can be read and removed. */
  public static <T> byte[] forLookup(Codec<T> codec, T value) {
    return codec instanceof Encoding.Source source
        ? source.encoding().encodeUnchecked(value, Encoding::write)
        : codec.encode(value);
  }

  /** Encodes a value that is only compared with a stored one. */
  public static <T> byte[] forComparison(Codec<T> codec, T value) {
    return codec instanceof Encoding.Source source
        ? source.encoding().encodeUnchecked(value, Encoding::writeValue)
        : codec.encode(value);
  }

  /** Encodes the key of a write, and rejects it if it could share its entry with another key. */
  public static <T> byte[] forNewKey(Codec<T> codec, T key) {
    byte[] bytes = forLookup(codec, key);
    if (codec instanceof Encoding.Source source) {
      source.encoding().checkKey(key, bytes);
    }
    return bytes;
  }

  /** Encodes the successor of a stored value, and keeps the fields that its class does not know. */
  public static <T> byte[] forUpdate(Codec<T> codec, byte @Nullable [] stored, T value) {
    byte[] bytes = codec.encode(value);
    return stored != null && codec instanceof Encoding.Source source
        ? source.encoding().keepUnknown(stored, bytes)
        : bytes;
  }

  /** Returns false if an object is known to have another type than the codec's. */
  public static boolean accepts(Codec<?> codec, Object value) {
    return !(codec instanceof Encoding.Source source)
        || source.encoding().valueClass().isInstance(value);
  }
}
