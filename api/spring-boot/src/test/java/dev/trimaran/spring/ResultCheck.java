package dev.trimaran.spring;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ReflectionUtils;

/**
 * Uses a cached result as an application would, without the product's own comparison. The reading
 * JVM computes the result twice more. Wherever those two are equal or identical, or find each
 * other's elements, the cached result must do the same.
 */
final class ResultCheck {
  /** The cached counterpart of each mutable object of the fresh result. */
  private final Map<Object, Object> copies = new IdentityHashMap<>();

  /** Throws an {@link AssertionError} for the first difference. */
  void compare(@Nullable Object fresh, @Nullable Object twin, @Nullable Object cached) {
    if (fresh == null || twin == null || cached == null) {
      require(fresh == cached, "differs in being null", fresh);
      return;
    }
    boolean isGenerated = fresh.getClass().getPackageName().isEmpty();
    if (fresh instanceof ArrayList || (isGenerated && !(fresh instanceof Record))) {
      Object earlier = copies.put(fresh, cached);
      if (earlier != null) {
        require(earlier == cached, "is no longer shared", fresh);
        return;
      }
    }
    require(kind(fresh).equals(kind(cached)), "became a " + kind(cached), fresh);
    if (isGenerated && fresh == twin) {
      require(fresh == cached, "is a copy of a singleton", fresh);
    }
    Collection<?> elements = elements(cached);
    require(elements.stream().allMatch(elements::contains), "misses its own element", fresh);
    for (Object element : elements(fresh)) {
      if (elements(twin).contains(element)) {
        require(elements.contains(element), "misses a fresh element", fresh);
      }
    }
    if (Objects.deepEquals(fresh, twin)) {
      require(
          Objects.deepEquals(fresh, cached) && Objects.deepEquals(cached, fresh),
          "is not equal",
          fresh);
    }
    if (fresh.equals(twin) && fresh.hashCode() == twin.hashCode()) {
      require(fresh.hashCode() == cached.hashCode(), "has another hash code", fresh);
    }
    // The calls above have filled the lazy fields of all three objects.
    boolean isOrdered =
        !(elements(fresh) instanceof Set) || elements(fresh) instanceof SequencedCollection;
    List<@Nullable Object> freshParts = parts(fresh, isOrdered);
    List<@Nullable Object> twinParts = parts(twin, isOrdered);
    List<@Nullable Object> cachedParts = parts(cached, isOrdered);
    require(freshParts.size() == cachedParts.size(), "has another size", fresh);
    for (int i = 0; i < freshParts.size(); i++) {
      compare(freshParts.get(i), twinParts.get(i), cachedParts.get(i));
    }
  }

  private static void require(boolean holds, String fault, @Nullable Object part) {
    if (!holds) {
      throw new AssertionError((part == null ? "null" : kind(part)) + " " + fault);
    }
  }

  /** A collection need not keep its class. */
  private static String kind(Object value) {
    return switch (value) {
      case SortedSet<?> _ -> "SortedSet";
      case Set<?> _ -> "Set";
      case Collection<?> _ -> "Collection";
      case Map<?, ?> _ -> "Map";
      default -> value.getClass().getName();
    };
  }

  private static Collection<?> elements(Object value) {
    return switch (value) {
      case Collection<?> all -> all;
      case Map<?, ?> map -> map.keySet();
      default -> List.of();
    };
  }

  private static List<@Nullable Object> parts(Object value, boolean isOrdered) {
    List<@Nullable Object> parts = new ArrayList<>(elements(value));
    if (!isOrdered) {
      parts.sort(Comparator.comparingInt(Objects::hashCode));
    }
    switch (value) {
      case Map<?, ?> map -> List.copyOf(parts).forEach(key -> parts.add(map.get(key)));
      case Optional<?> optional -> parts.add(optional.orElse(null));
      case ResponseEntity<?> response ->
          parts.addAll(
              Arrays.asList(
                  response.getStatusCode(),
                  response.getHeaders().getFirst("ETAG"),
                  response.getBody()));
      case Object other when isOpaque(other) -> {}
      default ->
          ReflectionUtils.doWithFields(
              value.getClass(),
              field -> {
                field.setAccessible(true);
                parts.add(field.get(value));
              },
              field -> !Modifier.isStatic(field.getModifiers()));
    }
    return parts;
  }

  /** These classes have a complete {@code equals}, and their fields are not observable. */
  private static boolean isOpaque(Object value) {
    return value instanceof Enum
        || value.getClass().getModule().isNamed()
        || value.getClass().getName().startsWith("com.google.");
  }
}
