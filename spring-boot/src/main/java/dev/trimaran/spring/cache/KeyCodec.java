package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.node.Codec;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Encodes cache keys as bytes. Two keys have the same encoding only if they are equal, because a
 * collision would make a method return a result that was cached for different arguments. {@code
 * toString} is not sufficient: {@code ("a, b", "c")} and {@code ("a", "b, c")} produce the same
 * string.
 *
 * <p>Simple values are encoded with their type and length. An object of any other class is looked
 * up in a map with {@code equals}, and is encoded as the number that the map has assigned to it.
 *
 * <pre>
 *   method call         encoded key
 *   find("eu", 42)      (2 String2:eu Integer2:42
 *   find(PageRequest)   #7
 * </pre>
 */
final class KeyCodec implements Codec<Object> {

  /**
   * The maximum number of keys that are mapped to numbers. Beyond that, the least recently used
   * mapping is evicted, and its cached value becomes unreachable.
   */
  static final int MAX_NUMBERED = 10_000;

  /**
   * Types whose values are equal exactly when their {@code toString} results are equal. The classes
   * in {@code java.time} also have this property, but are not listed.
   */
  private static final Set<Class<?>> PLAIN =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          Locale.class);

  /** The field that holds the arguments of a {@code SimpleKey}. Spring has no accessor for it. */
  private static final Field ARGUMENTS =
      Objects.requireNonNull(
          ReflectionUtils.findField(SimpleKey.class, "params"), "SimpleKey has no field params");

  static {
    ReflectionUtils.makeAccessible(ARGUMENTS);
  }

  private final Map<Object, Long> numbered =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, Long> eldest) {
          return size() > MAX_NUMBERED;
        }
      };

  private long lastNumber;

  @Override
  public byte[] encode(Object key) {
    StringBuilder text = new StringBuilder();
    append(text, key);
    return text.toString().getBytes(UTF_8);
  }

  /**
   * Returns the encoded key as a string, because the original key cannot be recovered. Only change
   * listeners call this method.
   */
  @Override
  public Object decode(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  private void append(StringBuilder text, @Nullable Object part) {
    switch (part) {
      case null -> text.append('-');
      case SimpleKey key -> appendAll(text, "", ReflectionUtils.getField(ARGUMENTS, key));
      case Enum<?> constant ->
          appendText(text, constant.getDeclaringClass().getName(), constant.name());
      case Record row -> appendAll(text, row.getClass().getName(), components(row));
      case List<?> list -> appendAll(text, "List", list.toArray());
      case Object array when array.getClass().isArray() -> appendAll(text, "Array", array);
      case Object value when isPlain(value.getClass()) ->
          appendText(text, value.getClass().getSimpleName(), value.toString());
      default -> text.append('#').append(number(part)).append(' ');
    }
  }

  private static boolean isPlain(Class<?> type) {
    return PLAIN.contains(type) || type.getPackageName().equals("java.time");
  }

  private static void appendText(StringBuilder text, String type, String value) {
    text.append(type).append(value.length()).append(':').append(value);
  }

  private void appendAll(StringBuilder text, String type, @Nullable Object array) {
    Object[] parts = ObjectUtils.toObjectArray(array);
    text.append(type).append('(').append(parts.length).append(' ');
    for (Object part : parts) {
      append(text, part);
    }
  }

  static Object[] components(Record row) {
    return Arrays.stream(row.getClass().getRecordComponents())
        .map(RecordComponent::getAccessor)
        .peek(ReflectionUtils::makeAccessible)
        .map(accessor -> ReflectionUtils.invokeMethod(accessor, row))
        .toArray();
  }

  private synchronized long number(Object key) {
    return numbered.computeIfAbsent(key, _ -> ++lastNumber);
  }
}
