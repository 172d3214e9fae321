package dev.trimaran.apichaos.values;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes an object by its fields, for comparisons and reports. The text omits the scale of a
 * decimal and the order of a set or a map.
 */
final class ObjectText {
  private ObjectText() {}

  static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> '"' + text + '"';
      case BigDecimal number -> number.stripTrailingZeros().toPlainString();
      case Enum<?> constant -> constant.name();
      case Optional<?> optional -> "Optional(" + of(optional.orElse(null)) + ")";
      case List<?> list -> list.stream().map(ObjectText::of).collect(joining(", ", "[", "]"));
      case Set<?> set -> set.stream().map(ObjectText::of).sorted().collect(joining(", ", "{", "}"));
      case Map<?, ?> map -> of(map.entrySet());
      case Map.Entry<?, ?> entry -> of(entry.getKey()) + ": " + of(entry.getValue());
      case Object jdk when jdk.getClass().getClassLoader() == null -> jdk.toString();
      default ->
          Stream.of(value.getClass().getDeclaredFields())
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .map(field -> field.getName() + "=" + ofField(field, value))
              .collect(joining(", ", value.getClass().getSimpleName() + "(", ")"));
    };
  }

  /** An optional field that nothing assigns is null, except in a record. */
  private static String ofField(Field field, Object owner) {
    try {
      field.setAccessible(true);
      Object value = field.get(owner);
      boolean isEmpty =
          value == null && field.getType() == Optional.class && !(owner instanceof Record);
      return of(isEmpty ? Optional.empty() : value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
