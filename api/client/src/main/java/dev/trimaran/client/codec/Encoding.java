package dev.trimaran.client.codec;

import static java.util.Objects.requireNonNull;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.json.ValueException;
import java.lang.reflect.Type;
import java.util.function.BiFunction;

/** The default encoding of one declared type. Jackson is loaded only for a type that needs it. */
public abstract class Encoding {
  /** A codec that uses the default encoding. */
  public interface Source {
    Encoding encoding();
  }

  final Type type;

  Encoding(Type type) {
    this.type = type;
  }

  public static Encoding of(Type type) {
    Encoding plain = PlainEncoding.find(requireNonNull(type, "type"));
    return plain != null ? plain : JsonEncoding.create(type);
  }

  /** Returns the class of the values, or its wrapper class. */
  abstract Class<?> valueClass();

  /** Writes a key. Its bytes are the same in every release. */
  abstract byte[] write(Object key);

  /** Writes a value for a comparison with stored bytes, even if it could not be stored. */
  byte[] writeValue(Object value) {
    return write(value);
  }

  abstract Object read(byte[] bytes);

  /** Rejects the result of {@link #writeWithin} if it would not be read back equal. */
  public void checkValue(Object value, byte[] bytes) {}

  /** Returns whether a change of the class can make it miss a key that was stored earlier. */
  boolean canKeysChange() {
    return true;
  }

  /** Rejects a key whose bytes could also be those of another key. */
  void checkKey(Object key, byte[] bytes) {}

  /** Returns {@code next} together with the parts of {@code stored} that the type does not know. */
  byte[] keepUnknown(byte[] stored, byte[] next) {
    return next;
  }

  /** Encodes a value without checking it, and throws as soon as its JSON exceeds a size. */
  public byte[] writeWithin(Object value, long maxBytes) {
    return writeValue(value);
  }

  /** Encodes a value that is about to be stored. */
  public byte[] encode(Object value) {
    return encodeUnchecked(value, Encoding::write);
  }

  final byte[] encodeUnchecked(Object value, BiFunction<Encoding, Object, byte[]> writer) {
    requireNonNull(value, "keys and values must not be null");
    try {
      return writer.apply(this, value);
    } catch (RuntimeException e) {
      throw cannotEncode(e);
    }
  }

  final TrimaranException cannotEncode(RuntimeException cause) {
    if (cause instanceof ValueException value) {
      return cannotEncode(value.reason(), value.advice() + ", or use your own Codec")
          .causedBy(cause);
    }
    return cannotEncode(
            String.valueOf(cause.getMessage()),
            "use records and sealed interfaces, classes that Jackson can write and read, or your own Codec")
        .causedBy(cause);
  }

  final TrimaranException cannotEncode(String reason, String hint) {
    return TrimaranException.invalid(
        "CANNOT_ENCODE", "cannot encode a " + type.getTypeName() + ": " + reason, hint);
  }

  public final Object decode(byte[] bytes) {
    try {
      return requireNonNull(read(bytes), "it is null");
    } catch (RuntimeException e) {
      throw TrimaranException.wrongState(
              Codecs.CANNOT_DECODE,
              "the stored data is not a " + type.getTypeName() + ": " + e.getMessage(),
              e instanceof ValueException value && value.isPossibleRename()
                  ? "add that declaration, or upgrade this instance if a newer version wrote the entry"
                  : "declare the type that was written, or upgrade this instance"
                      + " if a newer version wrote the entry")
          .causedBy(e);
    }
  }
}
