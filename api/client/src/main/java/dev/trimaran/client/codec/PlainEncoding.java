package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Strings, integers, UUIDs and enum constants as text, and byte arrays unchanged. */
final class PlainEncoding extends Encoding {
  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.ofEntries(
          Map.entry(String.class, text -> text),
          Map.entry(UUID.class, UUID::fromString),
          Map.entry(Long.class, Long::valueOf),
          Map.entry(Integer.class, Integer::valueOf));

  private final Function<byte[], Object> decoder;

  private PlainEncoding(Class<?> type, Function<byte[], Object> decoder) {
    super(type);
    this.decoder = decoder;
  }

  /** Returns null if the type needs JSON. */
  static @Nullable Encoding find(Type type) {
    if (!(type instanceof Class<?> declared)) {
      return null;
    }
    Function<String, Object> parser =
        declared.isEnum()
            ? name -> constant(declared, name)
            : PARSERS.get(ClassFields.boxed(declared));
    if (parser != null) {
      return new PlainEncoding(ClassFields.boxed(declared), bytes -> parser.apply(string(bytes)));
    }
    return declared == byte[].class ? new PlainEncoding(declared, byte[]::clone) : null;
  }

  private static Object constant(Class<?> type, String name) {
    return Stream.of(type.getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no constant " + name));
  }

  private static String string(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    if (text.indexOf(0xFFFD) >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw new IllegalArgumentException("it is not UTF-8");
    }
    return text;
  }

  @Override
  Class<?> valueClass() {
    return (Class<?>) type;
  }

  @Override
  byte[] write(Object value) {
    return value instanceof byte[] bytes
        ? bytes.clone()
        : Utf8.encode(value instanceof Enum<?> constant ? constant.name() : value.toString());
  }

  @Override
  boolean canKeysChange() {
    return type != String.class && type != byte[].class && !valueClass().isEnum();
  }

  @Override
  Object read(byte[] bytes) {
    return decoder.apply(bytes);
  }
}
