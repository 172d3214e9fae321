package dev.trimaran.json;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Walks through a value to find what JSON cannot express: mutable objects that occur twice, and
 * comparators. This is much cheaper than reading the JSON back.
 */
public final class Parts {

  /**
   * The mutability and the relevant fields of an application's class.
   *
   * @param fields the fields that can lead to a mutable object
   */
  private record Shape(boolean isMutable, Field[] fields) {}

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          ClassFields all = ClassFields.of(type);
          boolean isOpaque = !all.isAccessible() || Enum.class.isAssignableFrom(type);
          return new Shape(
              !isOpaque && hasMutators(type),
              all.all().stream()
                  .filter(field ->
                      !isOpaque && !KotlinClasses.isLazy(field) && !isLeaf(field.getGenericType()))
                  .toArray(Field[]::new));
        }
      };

  private final Comparison.Rules rules;

  /** The mutable objects that were visited, with the fields that led to them. */
  private final Map<Object, @Nullable Field> seen = new IdentityHashMap<>(4);

  /** The immutable objects whose fields are being visited. Even final fields can form a cycle. */
  private final List<Object> open = new ArrayList<>();

  private int sharedCount;
  private @Nullable Field firstShared;
  private boolean isUnusual;

  private Parts(Comparison.Rules rules) {
    this.rules = rules;
  }

  static Parts of(@Nullable Object value, Comparison.Rules rules) {
    var parts = new Parts(rules);
    parts.visit(value, null);
    return parts;
  }

  /** Returns how often a mutable object occurred again. */
  int sharedCount() {
    return sharedCount;
  }

  /** Returns the field in which a mutable object first occurred again. */
  String firstShared() {
    return firstShared == null
        ? "an element"
        : "a part of "
            + firstShared.getDeclaringClass().getSimpleName()
            + "."
            + firstShared.getName();
  }

  /** Returns whether a value of a {@linkplain ClosedTypes closed type} certainly survives JSON. */
  boolean isOrdinary() {
    return sharedCount == 0 && !isUnusual;
  }

  private void visit(@Nullable Object value, @Nullable Field place) {
    if (value == null || value instanceof String) {
      return;
    } else if (value instanceof Record) {
      visitFields(value, SHAPES.get(value.getClass()));
      return;
    }
    if (isMutable(value) && isShared(value, place)) {
      firstShared = sharedCount == 0 ? place : firstShared;
      sharedCount++;
    } else if (value instanceof Collection<?> elements) {
      isUnusual |= !(value instanceof List) && comparatorOf(elements) != null;
      for (Object element : elements) {
        visit(element, place);
      }
    } else if (value instanceof Map<?, ?> map) {
      isUnusual |= comparatorOf(map) != null || map instanceof IdentityHashMap;
      map.forEach((key, element) -> {
        // Jackson preserves an unpaired surrogate in a value, but not in the name of a property.
        isUnusual |= key instanceof String text && !Utf8.isWellFormed(text);
        visit(element, place);
      });
    } else {
      visitOther(value, place);
    }
  }

  private void visitOther(Object value, @Nullable Field place) {
    if (value instanceof Object[] elements) {
      Arrays.asList(elements).forEach(element -> visit(element, place));
    } else if (value instanceof Optional<?> optional) {
      visit(optional.orElse(null), place);
    } else if (value instanceof Date) {
      isUnusual |= value.getClass() != Date.class;
    } else if (!ClassFields.isJdk(value.getClass())) {
      Shape shape = SHAPES.get(value.getClass());
      if (shape.isMutable || shape.fields.length == 0) {
        visitFields(value, shape);
      } else if (open.stream().noneMatch(each -> each == value)) {
        open.add(value);
        visitFields(value, shape);
        open.removeLast();
      }
    }
  }

  private void visitFields(Object owner, Shape shape) {
    for (Field field : shape.fields) {
      if (!rules.ignores(owner, field)) {
        visit(ClassFields.get(field, owner), field);
      }
    }
  }

  private boolean isShared(Object value, @Nullable Field place) {
    int before = seen.size();
    Field first = seen.put(value, place);
    // Kotlin's read-only collections are the JDK's mutable ones at run time.
    return seen.size() == before
        && !((value instanceof Collection || value instanceof Map)
            && KotlinClasses.isReadOnly(place)
            && KotlinClasses.isReadOnly(first));
  }

  private static boolean isLeaf(Type type) {
    return ClosedTypes.isClosed(type) && !ClosedTypes.hasMutableParts(type);
  }

  private static boolean isMutable(Object value) {
    Class<?> type = value.getClass();
    if (type == ArrayList.class || value instanceof HashSet || value instanceof HashMap) {
      return true;
    } else if (type.isArray()) {
      return Array.getLength(value) > 0;
    } else if (!ClassFields.isJdk(type)) {
      return SHAPES.get(type).isMutable;
    }
    return value instanceof Date
        || ((value instanceof Collection || value instanceof Map) && !isReadOnly(type.getName()));
  }

  /** A private field that is not final usually holds a cached result, unless it has a setter. */
  private static boolean hasMutators(Class<?> type) {
    List<Field> all = ClassFields.of(type).all();
    List<Field> variable =
        all.stream()
            .filter(field -> (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0)
            .toList();
    return !variable.isEmpty()
        && (variable.stream().anyMatch(field -> !Modifier.isPrivate(field.getModifiers()))
            || variable.size() == all.size()
            || Stream.of(type.getMethods()).anyMatch(Parts::isMutator));
  }

  /** Kotlin's {@code listOf} uses {@code Arrays.asList}. */
  private static boolean isReadOnly(String container) {
    return container.startsWith("java.util.ImmutableCollections")
        || (container.startsWith("java.util.Collections$") && !container.contains("Synchronized"))
        || container.startsWith("java.util.Arrays$");
  }

  private static boolean isMutator(Method method) {
    return method.getDeclaringClass() != Object.class
        && (method.getReturnType() == void.class || method.getName().startsWith("set"));
  }

  /** Returns the comparator of a collection or a map, or null if it has none or the natural one. */
  public static @Nullable Comparator<?> comparatorOf(Object container) {
    Comparator<?> comparator =
        switch (container) {
          case SortedSet<?> set -> set.comparator();
          case SortedMap<?, ?> map -> map.comparator();
          case PriorityQueue<?> queue -> queue.comparator();
          case HashSet<?> _, HashMap<?, ?> _ -> null;
          case Map<?, ?> map -> comparatorOf(map.keySet());
          // The spliterator of an unmodifiable view is that of the sorted set behind it.
          case Set<?> set when set.spliterator().hasCharacteristics(Spliterator.SORTED) ->
              set.spliterator().getComparator();
          default -> null;
        };
    // The JDK, Guava and Kotlin each have such a class.
    return comparator == null || comparator.getClass().getSimpleName().startsWith("NaturalOrder")
        ? null
        : comparator;
  }
}
