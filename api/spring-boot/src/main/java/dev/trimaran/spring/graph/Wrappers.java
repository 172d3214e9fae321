package dev.trimaran.spring.graph;

import dev.trimaran.spring.graph.PartsForm.Parts;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's unmodifiable and synchronized collections, as a wrapper around another collection.
 *
 * <p>Iterating over a wrapper would load a lazy association behind it, and would hide a comparator.
 * The JDK reveals the wrapped collection only to an {@link ObjectOutputStream}, so this class
 * starts one and discards its output.
 */
@SuppressWarnings({"unchecked", "rawtypes"}) // The elements keep their types.
final class Wrappers {
  private static final String UNMODIFIABLE = "Unmodifiable";
  private static final String SYNCHRONIZED = "Synchronized";
  private static final String NESTED = "java.util.Collections$";
  private static final Pattern READ_ONLY =
      Pattern.compile(
          "java\\.util\\.(ImmutableCollections\\$|Collections\\$(Unmodifiable|Empty|Singleton|Copies))");

  private static final Pattern EXACT =
      Pattern.compile(
          "java\\.util\\.(ImmutableCollections\\$(List|Set|Map)\\w{1,2}"
              + "|Collections\\$(Unmodifiable|Empty|Singleton)(RandomAccessList|List|Set|Map))");

  /** A subtype precedes its supertype. */
  static final List<PartsForm<?>> ALL =
      List.<PartsForm<?>>of(
          form(UNMODIFIABLE, List.class, Collections::unmodifiableList),
          form(UNMODIFIABLE, NavigableSet.class, Collections::unmodifiableNavigableSet),
          form(UNMODIFIABLE, SortedSet.class, Collections::unmodifiableSortedSet),
          form(UNMODIFIABLE, SequencedSet.class, Collections::unmodifiableSequencedSet),
          form(UNMODIFIABLE, Set.class, Collections::unmodifiableSet),
          form(
              UNMODIFIABLE,
              SequencedCollection.class,
              Collections::unmodifiableSequencedCollection),
          form(UNMODIFIABLE, Collection.class, Collections::unmodifiableCollection),
          form(UNMODIFIABLE, NavigableMap.class, Collections::unmodifiableNavigableMap),
          form(UNMODIFIABLE, SortedMap.class, Collections::unmodifiableSortedMap),
          form(UNMODIFIABLE, SequencedMap.class, Collections::unmodifiableSequencedMap),
          form(UNMODIFIABLE, Map.class, Collections::unmodifiableMap),
          form(SYNCHRONIZED, List.class, Collections::synchronizedList),
          form(SYNCHRONIZED, NavigableSet.class, Collections::synchronizedNavigableSet),
          form(SYNCHRONIZED, SortedSet.class, Collections::synchronizedSortedSet),
          form(SYNCHRONIZED, Set.class, Collections::synchronizedSet),
          form(SYNCHRONIZED, Collection.class, Collections::synchronizedCollection),
          form(SYNCHRONIZED, NavigableMap.class, Collections::synchronizedNavigableMap),
          form(SYNCHRONIZED, SortedMap.class, Collections::synchronizedSortedMap),
          form(SYNCHRONIZED, Map.class, Collections::synchronizedMap));

  private Wrappers() {}

  private static <T> PartsForm<T> form(String kind, Class<T> type, Function<T, Object> wrap) {
    return new PartsForm<>(
        kind + type.getSimpleName(),
        type,
        value -> Parts.of(content(value)),
        parts -> wrap.apply(parts.get(0)));
  }

  static Optional<PartsForm<?>> find(Class<?> type) {
    boolean isSynchronized = type.getName().startsWith(NESTED + SYNCHRONIZED);
    if (!isSynchronized && !READ_ONLY.matcher(type.getName()).lookingAt()) {
      return Optional.empty();
    }
    return ALL.stream()
        .filter(form ->
            form.name().startsWith(SYNCHRONIZED) == isSynchronized
                && form.type().isAssignableFrom(type))
        .findFirst();
  }

  /** Returns whether a class is a list, set or map that only prevents changes to its content. */
  static boolean isExact(Class<?> type) {
    return EXACT.matcher(type.getName()).matches();
  }

  /** Returns whether an object is a wrapper of which only the elements can be copied. */
  static boolean hidesTarget(Object value) {
    return value.getClass().getName().startsWith(NESTED + UNMODIFIABLE) && targetOf(value) == null;
  }

  private static Object content(Object value) {
    Object target = targetOf(value);
    return target != null
        ? target
        : switch (value) {
          case Map map -> {
            checkKeys(map.keySet());
            yield new LinkedHashMap(map);
          }
          case Set set -> {
            checkKeys(set);
            yield new LinkedHashSet(set);
          }
          default -> new ArrayList((Collection) value);
        };
  }

  /** The smallest immutable sets and maps have never hashed their keys, which may be URLs. */
  private static void checkKeys(Set<?> keys) {
    if (keys.size() <= 2 && !Tables.formTree(keys)) {
      new Budget(0).payForHashing(keys);
    }
  }

  /** Returns the collection inside a wrapper, or null for any other object. */
  static @Nullable Object targetOf(Object value) {
    String name = value.getClass().getName();
    if (!(name.startsWith(NESTED + UNMODIFIABLE) || name.startsWith(NESTED + SYNCHRONIZED))
        || !(value instanceof Serializable)) {
      return null;
    }
    Object target = Probe.of(value).objects.get(1);
    // A collection such as List.of() shows only its serialized form.
    return target instanceof Collection || target instanceof Map ? target : null;
  }

  /**
   * Returns the class of the constants of an {@code EnumSet} or {@code EnumMap}, even an empty one.
   */
  static Class<?> enumClassOf(Object container) {
    return Probe.of(container).classes.stream().filter(Class::isEnum).findFirst().orElseThrow();
  }

  /** Records one object and the objects and classes to which it refers directly. */
  private static final class Probe extends ObjectOutputStream {
    final List<Object> objects = new ArrayList<>();
    final List<Class<?>> classes = new ArrayList<>();

    private Probe() throws IOException {
      super(OutputStream.nullOutputStream());
      enableReplaceObject(true);
    }

    static Probe of(Object value) {
      try (var probe = new Probe()) {
        probe.writeObject(value);
        return probe;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    protected @Nullable Object replaceObject(Object value) {
      objects.add(value);
      return objects.size() == 1 ? value : null;
    }

    @Override
    protected void annotateClass(Class<?> type) {
      classes.add(type);
    }
  }
}
