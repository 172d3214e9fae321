package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.reflect.JacksonVersion;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** JSON of a declared type. */
final class JsonEncoding extends Encoding {
  private final ObjectWriter writer;
  private final ObjectReader reader;
  private final boolean isClosed;

  /**
   * Whether further values need no check. Even a closed type has one value checked, because
   * reflection does not show whether a record has its own constructor or accessors.
   */
  private volatile boolean isTrusted;

  JsonEncoding(Type type, JsonMapper mapper) {
    super(type);
    JavaType declared = mapper.constructType(type);
    writer = mapper.writerFor(declared);
    reader = mapper.readerFor(declared);
    isClosed = ClosedTypes.contains(type);
  }

  static Encoding create(Type type) {
    JacksonVersion.check(
        JacksonAnnotationIntrospector.class, PackageVersion.VERSION.getMinorVersion());
    var plain = new JsonEncoding(type, StoredJson.MAPPER);
    JsonMapper kotlin = KotlinJson.mapperFor(type);
    return kotlin == null ? plain : KotlinEncoding.create(plain, kotlin);
  }

  @Override
  Class<?> valueClass() {
    return PlainEncoding.boxed(reader.getValueType().getRawClass());
  }

  @Override
  byte[] write(Object value) {
    return writer.writeValueAsBytes(value);
  }

  @Override
  public byte[] writeWithin(Object value, long maxBytes) {
    var out = new LimitedOutput(maxBytes);
    writer.writeValue(out, value);
    return out.toByteArray();
  }

  @Override
  Object read(byte[] bytes) {
    return reader.readValue(json(bytes));
  }

  static byte[] json(byte[] bytes) {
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
    if (isTrusted) {
      return;
    }
    checkCopy(value, bytes, JacksonChoices.RULES);
    isTrusted = isClosed;
  }

  @Override
  void checkKey(Object key, byte[] bytes) {
    if (isTrusted) {
      return;
    }
    String lost = KeyCheck.lostField(key, reader.getValueType(), new String(bytes, UTF_8));
    if (lost != null) {
      throw cannotEncode(
          "the key's JSON omits or alters " + lost + ", so two keys could share one entry",
          "use a record whose components have exact types, give the field a getter, or use your own Codec");
    }
    isTrusted = isClosed;
  }

  @Override
  byte[] keepUnknown(byte[] stored, byte[] next) {
    return UnknownFields.keep(this, stored, next);
  }
}
