package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.spring.graph.KeyFields;
import dev.trimaran.spring.graph.UncacheableException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ReflectionUtils;

/**
 * Encodes cache keys as text. Two keys must have the same text only if they are equal. Otherwise a
 * {@code @Cacheable} method could return a result that was cached for different arguments. {@code
 * toString} is not sufficient: {@code ("a, b", "c")} and {@code ("a", "b, c")} produce the same
 * string.
 *
 * <p>A simple value, such as a string or a number, is encoded as its type, length and text: 42
 * becomes {@code Integer2:42}. Argument lists, records, lists and arrays are encoded as the number
 * of elements followed by each element. The distributed cache stores this text, so it must not
 * change between releases.
 */
final class KeyText {
  /**
   * Types whose values are equal exactly when their {@code toString} results are equal. The classes
   * in {@code java.time} also have this property, but are not listed.
   */
  private static final Set<Class<?>> SIMPLE_TYPES =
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

  private final Function<Object, String> otherTypes;

  /** The function encodes the objects whose types this class does not know. */
  KeyText(Function<Object, String> otherTypes) {
    this.otherTypes = otherTypes;
  }

  /** Returns the text of a whole key, or throws an {@link UncacheableException}. */
  String ofKey(Object key) {
    try {
      return checkSize(of(key));
    } catch (UncacheableException e) {
      throw e.inside("a part of the key");
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      throw new UncacheableException("the key cannot be read: " + e, e);
    }
  }

  /** Returns whether a key's text is short enough. UTF-8 needs at most three bytes for a char. */
  static boolean fits(String text) {
    return text.length() <= KeyFields.MAX_BYTES / 3
        || (text.length() <= KeyFields.MAX_BYTES
            && text.getBytes(UTF_8).length <= KeyFields.MAX_BYTES);
  }

  private static String checkSize(String text) {
    if (!fits(text)) {
      throw KeyFields.tooLarge();
    }
    return text;
  }

  /** Encodes a record as if it had these components. */
  String ofRecord(Record row, @Nullable Object[] components) {
    StringBuilder text = new StringBuilder();
    appendAll(text, row.getClass().getName(), components);
    return text.toString();
  }

  String of(@Nullable Object key) {
    if (key != null && isCommon(key)) {
      return simple(key.getClass().getSimpleName(), key.toString());
    }
    StringBuilder text = new StringBuilder();
    append(text, key);
    return text.toString();
  }

  private void append(StringBuilder text, @Nullable Object part) {
    switch (part) {
      case null -> text.append('-');
      case Object value when isCommon(value) -> text.append(of(value));
      case SimpleKey key
          when key.getClass() == SimpleKey.class || key.equals(new SimpleKey(arguments(key))) ->
          appendAll(text, "", arguments(key));
      case Enum<?> constant ->
          text.append(simple(constant.getDeclaringClass().getName(), constant.name()));
      case Record row when PlainRecords.contains(row) ->
          appendAll(text, row.getClass().getName(), components(row));
      case List<?> list when isStandard(list, () -> new ArrayList<>(list)) ->
          appendAll(text, "List", list.toArray());
      case Object array when array.getClass().isArray() -> appendAll(text, "Array", array);
      case Object value when isSimpleType(value.getClass()) ->
          text.append(simple(value.getClass().getSimpleName(), value.toString()));
      default -> text.append(otherTypes.apply(part));
    }
  }

  private static Object[] arguments(SimpleKey key) {
    return (Object[]) Objects.requireNonNull(ReflectionUtils.getField(ARGUMENTS, key));
  }

  /** Returns whether a container is compared by its elements alone, like the JDK's copy of it. */
  static boolean isStandard(Object container, Supplier<Object> copy) {
    return ClassFields.isJdk(container.getClass()) || container.equals(copy.get());
  }

  private static boolean isSimpleType(Class<?> type) {
    return SIMPLE_TYPES.contains(type) || type.getPackageName().equals("java.time");
  }

  /** Recognizes the most frequent simple types without a lookup. */
  private static boolean isCommon(Object value) {
    return value instanceof String || value instanceof Long || value instanceof Integer;
  }

  private static String simple(String type, String value) {
    // UTF-8 cannot represent an unpaired surrogate.
    return Utf8.isWellFormed(checkSize(value))
        ? type + value.length() + ':' + value
        : type + Arrays.toString(value.chars().toArray());
  }

  private void appendAll(StringBuilder text, String type, Object array) {
    Object[] parts = KeyFields.elementsOf(array);
    text.append(type).append('(').append(parts.length).append(' ');
    for (Object part : parts) {
      append(text, part);
      if (text.length() > KeyFields.MAX_BYTES) {
        throw KeyFields.tooLarge();
      }
    }
  }

  /** Reads the fields, because an accessor can mask or convert its component. */
  static @Nullable Object[] components(Record row) {
    return ClassFields.of(row.getClass()).valuesOf(row);
  }
}
