package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks that the sets and maps of a copy are affordable, and that they find their own keys. */
final class Tables {
  private static final Set<Class<?>> PLAIN =
      Set.of(Integer.class, Long.class, Boolean.class, Double.class, UUID.class);

  private Tables() {}

  static boolean isContainer(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  /** Returns whether a value is comparable and has no parts. */
  static boolean isPlain(Object value) {
    return value instanceof String || value instanceof Enum || PLAIN.contains(value.getClass());
  }

  /** Returns the size of a collection or map, and 0 for any other object. */
  static int sizeOf(@Nullable Object value) {
    return switch (value) {
      case Collection<?> elements -> elements.size();
      case Map<?, ?> map -> map.size();
      case null, default -> 0;
    };
  }

  /** Visits the content of a container, or the given fields of any other object. */
  static void forEachPart(Object value, List<Field> fields, Consumer<@Nullable Object> visitor) {
    switch (value) {
      case Collection<?> elements -> elements.forEach(visitor);
      case Object[] elements -> Arrays.asList(elements).forEach(visitor);
      case Optional<?> optional -> optional.ifPresent(visitor);
      case Map<?, ?> map ->
          map.forEach((key, mapped) -> {
            visitor.accept(key);
            visitor.accept(mapped);
          });
      case Map.Entry<?, ?> entry -> {
        visitor.accept(entry.getKey());
        visitor.accept(entry.getValue());
      }
      default -> fields.forEach(field -> visitor.accept(ClassFields.get(field, value)));
    }
  }

  /** Adds keys to a container of the JDK, by running {@code insert} once they have their fields. */
  static void fill(Object table, List<@Nullable Object> keys, GraphReader in, Runnable insert) {
    if (table instanceof CopyOnWriteArraySet) {
      in.defer(Phase.FILL, () -> in.budget.payForCollisions(keys, new int[keys.size()]));
    } else if (!isHashed(table)) {
      keys.forEach(key -> in.budget.spend(Budget.ownSteps(key)));
    } else if (table instanceof Hashtable || !formTree(keys)) {
      int[][] hashes = new int[1][];
      in.defer(Phase.FILL, () -> hashes[0] = admit(keys, in.budget));
      if (in.isInCycle()) {
        // The hash code of a key can depend on a set that is filled later.
        in.defer(Phase.CHECK, () -> require(Arrays.equals(hashes[0], in.budget.hash(keys)), table));
      }
    }
    in.defer(Phase.FILL, insert);
  }

  private static boolean isHashed(Object table) {
    return (table instanceof Set && !(table instanceof SortedSet))
        || (table instanceof Map && !(table instanceof SortedMap));
  }

  /** A {@code HashMap} keeps colliding keys of one comparable class in a search tree. */
  static boolean formTree(Collection<?> keys) {
    Class<?> previous = null;
    for (Object key : keys) {
      if (key == null || (previous == null ? !isPlain(key) : previous != key.getClass())) {
        return false;
      }
      previous = key.getClass();
    }
    return true;
  }

  private static int[] admit(List<@Nullable Object> keys, Budget budget) {
    int[] hashes = budget.hash(keys);
    budget.payForCollisions(keys, hashes);
    return hashes;
  }

  /**
   * Pays for rebuilding or searching a library's container, and returns the check of its lookups.
   * Its hash table was copied as it is, but hash codes such as an enum's differ between JVMs.
   */
  static Runnable admitCopied(Object table, Budget budget) {
    budget.spend((double) sizeOf(table) * Long.BYTES);
    if (table instanceof Map<?, ?> map) {
      List<@Nullable Object> keys = list(map.keySet(), isHashed(map), budget);
      List<@Nullable Object> values =
          hashesArgument(map::containsValue) ? list(map.values(), true, budget) : List.of();
      return () ->
          require(
              keys.stream().allMatch(map::containsKey)
                  && values.stream().allMatch(map::containsValue),
              table);
    }
    var elements = (Collection<?>) table;
    if (table instanceof List || !(table instanceof Set || hashesArgument(elements::contains))) {
      return () -> {};
    }
    List<@Nullable Object> keys = list(elements, !(table instanceof SortedSet), budget);
    return () -> {
      require(keys.stream().allMatch(elements::contains), table);
      if (table instanceof Set && HashUse.of(table.getClass()).storesHashes) {
        require(IntStream.of(budget.hash(keys)).sum() == table.hashCode(), table);
      }
    };
  }

  /** A multiset repeats its elements, and the iterator of a damaged table may never end. */
  private static List<@Nullable Object> list(Collection<?> all, boolean isHashed, Budget budget) {
    List<@Nullable Object> keys = new ArrayList<>();
    for (Object key : all) {
      budget.spend(1);
      if (keys.isEmpty() || keys.getLast() != key) {
        budget.spend(Budget.ALLOCATION);
        keys.add(key);
      }
    }
    if (isHashed) {
      admit(keys, budget);
    }
    return keys;
  }

  /** Returns whether a lookup uses a hash table, as in a multiset or a bidirectional map. */
  private static boolean hashesArgument(Predicate<Object> lookup) {
    try {
      return lookup.test(Probe.INSTANCE);
    } catch (RuntimeException e) {
      return e instanceof Hashed;
    }
  }

  static void require(boolean findsKeys, Object table) {
    if (!findsKeys) {
      throw UncacheableException.containing(
          table.getClass(), "whose keys have other hash codes in a copy");
    }
  }

  /** Aborts a lookup before it searches a table that may be damaged. */
  private record Probe() {
    static final Probe INSTANCE = new Probe();

    @Override
    public int hashCode() {
      throw new Hashed();
    }
  }

  private static final class Hashed extends RuntimeException {
    private static final long serialVersionUID = 1;

    Hashed() {
      super(null, null, false, false);
    }
  }
}
