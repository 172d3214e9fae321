package dev.trimaran.raft.typed.encoding;

import java.lang.reflect.Field;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies the answer of a query, which has no declared type, so that it shares nothing mutable with
 * the state.
 */
public final class DeepCopy {

  private static final Set<Class<?>> PRIMITIVE_OPTIONALS =
      Set.of(OptionalInt.class, OptionalLong.class, OptionalDouble.class);

  private DeepCopy() {}

  /**
   * Returns a copy, or throws an {@link IllegalArgumentException} if the value cannot be copied.
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // only the copy of null is null
  public static <T extends @Nullable Object> T of(T value) {
    return (T) copy(value, 0);
  }

  private static @Nullable Object copy(@Nullable Object value, int depth) {
    if (depth > ValueCodec.MAX_DEPTH) {
      throw ValueCodec.tooDeep();
    }
    int next = depth + 1;
    return switch (value) {
      case null -> null;
      case Enum<?> constant -> constant;
      case EnumSet<?> constants -> constants.clone();
      case EnumMap<?, ?> map -> copyEnumMap(map, next);
      case byte[] bytes -> bytes.clone();
      case Optional<?> optional -> optional.map(content -> copy(content, next));
      case Map.Entry<?, ?> entry ->
          new AbstractMap.SimpleImmutableEntry<>(
              copy(entry.getKey(), next), copy(entry.getValue(), next));
      case Map<?, ?> map -> copyMap(map, next);
      case Collection<?> collection -> copyCollection(collection, next);
      default -> copyObject(value, next);
    };
  }

  @SuppressWarnings("unchecked") // the copied keys have the types of the original keys
  private static Object copyMap(Map<?, ?> map, int depth) {
    Map<Object, Object> copy =
        map instanceof SortedMap<?, ?> sorted
            ? new TreeMap<>((Comparator<Object>) sorted.comparator())
            : new LinkedHashMap<>();
    map.forEach((key, value) -> copy.put(copy(key, depth), copy(value, depth)));
    return copy;
  }

  @SuppressWarnings("unchecked") // the copied elements have the types of the original elements
  private static Object copyCollection(Collection<?> collection, int depth) {
    Collection<Object> copy =
        switch (collection) {
          case SortedSet<?> sorted -> new TreeSet<>((Comparator<Object>) sorted.comparator());
          case Set<?> ignored -> new LinkedHashSet<>();
          case Deque<?> ignored -> new LinkedList<>();
          default -> new ArrayList<>();
        };
    collection.forEach(element -> copy.add(copy(element, depth)));
    return copy;
  }

  @SuppressWarnings({
    "unchecked",
    "NullAway"
  }) // the copied values have the types of the original values
  private static <V> Object copyEnumMap(EnumMap<?, V> map, int depth) {
    EnumMap<?, V> copy = map.clone();
    copy.replaceAll((key, value) -> (V) copy(value, depth));
    return copy;
  }

  private static Object copyObject(Object value, int depth) {
    Class<?> type = value.getClass();
    if (ScalarShape.supports(type) || PRIMITIVE_OPTIONALS.contains(type)) {
      return value;
    }
    if (!Structure.supports(type)) {
      throw new IllegalArgumentException(
          "the query returned a "
              + type.getTypeName()
              + ", which cannot be copied; return records, collections or simple values");
    }
    Structure structure = Structure.of(type);
    Map<Field, @Nullable Object> values = new HashMap<>();
    for (Field field : structure.fields()) {
      values.put(field, copy(Structure.get(field, value), depth));
    }
    return structure.create(values);
  }
}
