package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.reflect.JacksonVersion;
import dev.trimaran.json.ClosedTypes;
import dev.trimaran.json.JsonCodec;
import dev.trimaran.json.KotlinClasses;
import dev.trimaran.json.Notation;
import dev.trimaran.json.ValueException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/** JSON of a declared type. */
final class JsonEncoding extends Encoding {
  private final JsonCodec codec;

  /** The only property of a Kotlin value class, or null. */
  private final @Nullable String wrappedProperty;

  private volatile @Nullable ObjectWriter keyWriter;

  /**
   * Whether further keys need no check. Even a closed type has one key checked, because reflection
   * does not show whether a record has its own constructor or accessors.
   */
  private volatile boolean areKeysTrusted;

  private JsonEncoding(Type type) {
    super(type);
    codec = Notation.ENTRIES.checked().codec(type);
    wrappedProperty = codec.usesKotlinModule() ? KotlinClasses.wrappedProperty(valueClass()) : null;
  }

  static Encoding create(Type type) {
    JacksonVersion.check(
        JacksonAnnotationIntrospector.class, PackageVersion.VERSION.getMinorVersion());
    return new JsonEncoding(type);
  }

  @Override
  Class<?> valueClass() {
    return codec.valueClass();
  }

  @Override
  byte[] write(Object key) {
    ObjectWriter writer = keyWriter;
    if (writer == null) {
      writer = Notation.keyWriter().writerFor(keyType());
      keyWriter = writer;
    }
    return writer.writeValueAsBytes(key);
  }

  private JavaType keyType() {
    return Notation.keyWriter().constructType(type);
  }

  @Override
  public byte[] encode(Object value) {
    return encodeUnchecked(value, (_, each) -> codec.encode(each));
  }

  @Override
  byte[] writeValue(Object value) {
    try {
      return codec.encode(value);
    } catch (ValueException e) {
      return codec.formsOf(value).findFirst().orElseThrow(() -> e);
    }
  }

  @Override
  public byte[] writeWithin(Object value, long maxBytes) {
    byte[] json = codec.writeWithin(value, maxBytes);
    return codec.usesKotlinModule() ? codec.encode(value) : json;
  }

  @Override
  Object read(byte[] bytes) {
    byte[] json = json(bytes);
    if (wrappedProperty != null) {
      // A key of a value class is written as an object, but the module reads only its content.
      Map<String, String> parts = StoredJson.parts(new String(json, UTF_8));
      if (parts.size() == 1 && parts.get(wrappedProperty) instanceof String content) {
        return codec.decode(content.getBytes(UTF_8));
      }
    }
    return codec.decode(json);
  }

  private static byte[] json(byte[] bytes) {
    if (bytes.length > 2 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xC0) {
      throw new IllegalArgumentException(
          "Spring's cache stored this entry without a copy in JSON; see trimaran.cache.json-copy");
    }
    // An entry of Spring's cache has its JSON after two bytes that are never UTF-8.
    if (bytes.length > 2 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xC1) {
      try {
        return new Decoder(ByteBuffer.wrap(bytes, 2, bytes.length - 2)).bytes32();
      } catch (DecodeException e) {
        throw new IllegalArgumentException("the entry is truncated", e);
      }
    }
    return bytes;
  }

  @Override
  public void checkValue(Object value, byte[] bytes) {
    try {
      codec.checkView(value, bytes);
    } catch (ValueException e) {
      throw cannotEncode(e);
    }
  }

  @Override
  void checkKey(Object key, byte[] bytes) {
    if (areKeysTrusted) {
      return;
    }
    String lost = KeyCheck.lostField(key, keyType(), new String(bytes, UTF_8));
    if (lost != null) {
      throw cannotEncode(
          "the key's JSON omits or alters " + lost + ", so two keys could share one entry",
          "use a record whose components have exact types, give the field a getter, or use your own Codec");
    }
    areKeysTrusted = ClosedTypes.isExact(type);
  }

  @Override
  byte[] keepUnknown(byte[] stored, byte[] next) {
    Object known = decode(stored);
    return codec.writes(known, stored)
        ? next
        : UnknownFields.keep(this, stored, encodeUnchecked(known, Encoding::writeValue), next);
  }
}
