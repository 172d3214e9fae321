package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.text.Names;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The default encoding of one declared type. Jackson is loaded only for a type that needs it. */
public final class Encoding {
  private static final Map<Type, Function<String, Object>> PARSERS =
      Map.of(
          String.class,
          text -> text,
          UUID.class,
          UUID::fromString,
          Long.class,
          Long::valueOf,
          long.class,
          Long::valueOf,
          Integer.class,
          Integer::valueOf,
          int.class,
          Integer::valueOf);

  private final Type type;
  private final Function<Object, byte[]> encoder;
  private final Function<byte[], Object> decoder;

  Encoding(Type type, Function<Object, byte[]> encoder, Function<byte[], Object> decoder) {
    this.type = type;
    this.encoder = encoder;
    this.decoder = decoder;
  }

  public static Encoding of(Type type) {
    Function<String, Object> parser = PARSERS.get(Objects.requireNonNull(type, "type"));
    if (parser != null) {
      return text(type, Object::toString, parser);
    }
    if (type.equals(byte[].class)) {
      return new Encoding(type, value -> ((byte[]) value).clone(), byte[]::clone);
    }
    if (type instanceof Class<?> declared && declared.isEnum()) {
      return text(type, value -> ((Enum<?>) value).name(), name -> constant(declared, name));
    }
    return JsonEncoding.of(type);
  }

  private static Object constant(Class<?> type, String name) {
    return Stream.of(type.getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no constant " + name));
  }

  private static Encoding text(
      Type type, Function<Object, String> printer, Function<String, Object> parser) {
    return new Encoding(
        type, value -> utf8(printer.apply(value)), bytes -> parser.apply(string(bytes)));
  }

  /** The JDK replaces an unpaired surrogate with a question mark, which would merge two keys. */
  private static byte[] utf8(String text) {
    if (!Names.isWellFormed(text)) {
      throw new IllegalArgumentException("it contains an unpaired surrogate");
    }
    return text.getBytes(UTF_8);
  }

  private static String string(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    if (text.indexOf(0xFFFD) >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw new IllegalArgumentException("it is not UTF-8");
    }
    return text;
  }

  public byte[] encode(Object value) {
    Objects.requireNonNull(value, "keys and values must not be null");
    try {
      return encoder.apply(value);
    } catch (RuntimeException e) {
      throw TrimaranException.invalid(
              "CANNOT_ENCODE",
              "cannot encode a " + type.getTypeName() + ": " + e.getMessage(),
              "use a record, a class that Jackson can write and read, or your own Codec")
          .causedBy(e);
    }
  }

  public Object decode(byte[] bytes) {
    try {
      return Objects.requireNonNull(decoder.apply(bytes), "it is null");
    } catch (RuntimeException e) {
      throw TrimaranException.wrongState(
              "CANNOT_DECODE",
              "the stored data is not a " + type.getTypeName() + ": " + e.getMessage(),
              "declare the type that was written, or overwrite or remove the entry")
          .causedBy(e);
    }
  }
}
