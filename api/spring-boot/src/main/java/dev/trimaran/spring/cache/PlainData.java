package dev.trimaran.spring.cache;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.json.ClosedTypes;
import dev.trimaran.json.Parts;
import dev.trimaran.spring.graph.DataClasses;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the values that Jackson can neither change nor read back differently: exact scalars,
 * {@link DataClasses}, and the JDK's lists, sets and maps. Each value is inspected, because an
 * instance of a subclass would be read back as the declared class.
 */
final class PlainData {
  private PlainData() {}

  /** Takes a value without cycles. The type matters even for null, as for an {@code Optional}. */
  static boolean matches(Type type, @Nullable Object value) {
    if (!(type instanceof Class<?> declared)) {
      return type instanceof ParameterizedType generic && isContainer(generic, value);
    }
    if (declared.isPrimitive()) {
      return ClosedTypes.isExact(declared);
    }
    if (value != null && value.getClass() != declared) {
      return false;
    }
    if (isScalar(declared)) {
      return ClosedTypes.isExact(declared);
    }
    return DataClasses.contains(declared) && (value == null || fieldsMatch(value));
  }

  private static boolean isScalar(Type type) {
    return type instanceof Class<?> declared
        && (ClassFields.isJdk(declared) || declared.isEnum())
        && !Object[].class.isAssignableFrom(declared);
  }

  private static boolean fieldsMatch(Object value) {
    for (Field field : ClassFields.of(value.getClass()).all()) {
      if (!matches(field.getGenericType(), ClassFields.get(field, value))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isContainer(ParameterizedType type, @Nullable Object value) {
    if (value != null
        && (!ClassFields.isJdk(value.getClass()) || Parts.comparatorOf(value) != null)) {
      return false;
    }
    Type raw = type.getRawType();
    Type[] parts = type.getActualTypeArguments();
    if (raw == List.class) {
      return value == null || (value instanceof List<?> list && allMatch(parts[0], list));
    }
    // The application's own equals could merge the elements of a sorted set.
    if (raw == Set.class && isScalar(parts[0])) {
      return value == null || (value instanceof Set<?> set && allMatch(parts[0], set));
    }
    if (raw == Map.class && ClosedTypes.isMapKey(parts[0])) {
      return value == null || (value instanceof Map<?, ?> map && entriesMatch(parts, map));
    }
    return false;
  }

  /** Jackson preserves an unpaired surrogate in a value, but not in the name of a property. */
  private static boolean entriesMatch(Type[] parts, Map<?, ?> map) {
    return allMatch(parts[0], map.keySet())
        && map.keySet().stream()
            .noneMatch(key -> key instanceof String text && !Utf8.isWellFormed(text))
        && allMatch(parts[1], map.values());
  }

  private static boolean allMatch(Type type, Collection<?> values) {
    for (Object value : values) {
      if (!matches(type, value)) {
        return false;
      }
    }
    return true;
  }
}
