package dev.trimaran.testsupport;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a value by its fields, so that a test can compare what two releases read from the same
 * data. The files of released values contain these descriptions, so the notation must not change.
 *
 * <p>The text does not depend on {@code equals} or {@code toString} of an application's class, on
 * the class of a collection, or on the order of an unsorted set or map. The value must have no
 * cycle.
 */
public final class FieldText {

  private FieldText() {}

  /** Returns a description such as {@code Order(items=["tea"], total=Long(5))}. */
  public static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> '"' + text + '"';
      case Boolean _, Integer _, Enum<?> _ -> value.toString();
      case Optional<?> optional -> "Optional" + list(optional.stream().map(FieldText::of));
      case SortedSet<?> set -> "SortedSet" + list(elements(set));
      case Set<?> set -> "Set" + list(elements(set).sorted());
      case Collection<?> collection -> list(elements(collection));
      case SortedMap<?, ?> map -> "SortedMap" + list(entries(map));
      case Map<?, ?> map -> "Map" + list(entries(map).sorted());
      case Object array when array.getClass().isArray() ->
          "Array"
              + list(IntStream.range(0, Array.getLength(array)).mapToObj(i -> element(array, i)));
      case Object jdk when isJdk(jdk.getClass()) ->
          jdk.getClass().getSimpleName() + "(" + jdk + ")";
      case Object other -> object(other);
    };
  }

  private static String list(Stream<String> parts) {
    return parts.collect(joining(", ", "[", "]"));
  }

  private static String element(Object array, int index) {
    return of(Array.get(array, index));
  }

  private static Stream<String> elements(Collection<?> collection) {
    return collection.stream().map(FieldText::of);
  }

  private static Stream<String> entries(Map<?, ?> map) {
    return map.entrySet().stream().map(entry -> of(entry.getKey()) + ": " + of(entry.getValue()));
  }

  private static boolean isJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }

  private static String object(Object value) {
    String name = value.getClass().getSimpleName();
    if (fields(value).anyMatch(field -> holdsSingleton(field) && value == get(field, value))) {
      return name + ".INSTANCE";
    }
    return fields(value)
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .filter(field -> !field.getName().endsWith("$delegate")) // Kotlin's "by lazy"
        .map(field -> field.getName() + "=" + of(get(field, value)))
        .sorted()
        .collect(joining(", ", name + "(", ")"));
  }

  /** A singleton, such as a Kotlin object, must be read as the same instance. */
  private static boolean holdsSingleton(Field field) {
    return Modifier.isStatic(field.getModifiers()) && field.getName().equals("INSTANCE");
  }

  private static Stream<Field> fields(Object value) {
    return Stream.<Class<?>>iterate(value.getClass(), type -> !isJdk(type), Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()));
  }

  private static @Nullable Object get(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
