package dev.trimaran.raft.typed.encoding;

import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies the answer of a query, which has no declared type, so that it shares nothing mutable with
 * the state.
 */
public final class DeepCopy {

  /** The copy of each object that is finished, so that a shared object is copied once. */
  private final Map<Object, Object> copies = new IdentityHashMap<>(4);

  private final boolean keepsHashing;

  private DeepCopy(boolean keepsHashing) {
    this.keepsHashing = keepsHashing;
  }

  /**
   * Returns a copy, or throws an {@link IllegalArgumentException} if the value cannot be copied.
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // only the copy of null is null
  public static <T extends @Nullable Object> T of(T value) {
    return (T) new DeepCopy(false).copy(value, 0);
  }

  /**
   * Like {@link #of}, but the copy of a {@code HashSet} or {@code HashMap} has the order of its own
   * hash codes, as it would on another node.
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // only the copy of null is null
  public static <T> T withHashOrder(T value) {
    return (T) new DeepCopy(true).copy(value, 0);
  }

  private @Nullable Object copy(@Nullable Object value, int depth) {
    if (value == null || isImmutable(value)) {
      return value;
    } else if (depth > ValueCodec.MAX_DEPTH) {
      throw new IllegalArgumentException("the query's answer " + ValueCodec.TOO_DEEP);
    }
    Object copy = copies.get(value);
    if (copy == null) {
      copy = copyContent(value, depth + 1);
      boolean isCollection = value instanceof Collection || value instanceof Map;
      if (!isCollection || ContainerShape.isMutableCollection(value)) {
        copies.put(value, copy);
      }
    }
    return copy;
  }

  private static boolean isImmutable(Object value) {
    return switch (value) {
      case byte[] _, Date _, TimeZone _ -> false;
      case Enum<?> _, ZoneId _, Charset _, Path _ -> true;
      default ->
          ScalarShape.supports(value.getClass())
              || OptionalNumberShape.ALL.containsKey(value.getClass());
    };
  }

  private Object copyContent(Object value, int next) {
    return switch (value) {
      case Date date -> date.clone();
      case TimeZone zone -> zone.clone();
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
  private Object copyMap(Map<?, ?> map, int depth) {
    Map<Object, Object> copy =
        switch (map) {
          case SortedMap<?, ?> sorted -> new TreeMap<>((Comparator<Object>) sorted.comparator());
          case HashMap<?, ?> _ when keepsHashing && map.getClass() == HashMap.class ->
              new HashMap<>();
          default -> new LinkedHashMap<>();
        };
    map.forEach((key, value) -> copy.put(copy(key, depth), copy(value, depth)));
    return copy;
  }

  @SuppressWarnings("unchecked") // the copied elements have the types of the original elements
  private Object copyCollection(Collection<?> collection, int depth) {
    Collection<Object> copy =
        switch (collection) {
          case SortedSet<?> sorted -> new TreeSet<>((Comparator<Object>) sorted.comparator());
          case HashSet<?> _ when keepsHashing && collection.getClass() == HashSet.class ->
              new HashSet<>();
          case Set<?> _ -> new LinkedHashSet<>();
          case Deque<?> _ -> new LinkedList<>();
          default -> new ArrayList<>();
        };
    collection.forEach(element -> copy.add(copy(element, depth)));
    return copy;
  }

  @SuppressWarnings({
    "unchecked",
    "NullAway"
  }) // the copied values have the types of the original values
  private <V> Object copyEnumMap(EnumMap<?, V> map, int depth) {
    EnumMap<?, V> copy = map.clone();
    copy.replaceAll((key, value) -> (V) copy(value, depth));
    return copy;
  }

  private Object copyObject(Object value, int depth) {
    Class<?> type = value.getClass();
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
    return structure.create(values, true);
  }
}
