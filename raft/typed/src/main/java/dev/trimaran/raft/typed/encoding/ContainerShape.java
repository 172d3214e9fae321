package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Containers;
import java.lang.reflect.ParameterizedType;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingDeque;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * A collection, map or optional, as an array of its elements. The elements of a map are pairs. A
 * sorted container is wrapped in {@code {"sorted": ...}}, because a {@code TreeMap} must remain
 * sorted even if it is declared as a {@code Map}.
 *
 * @param declared the declared type
 * @param sortsEnums whether an {@code EnumMap} or {@code EnumSet} counts as sorted
 */
record ContainerShape(Kind kind, Shape element, ParameterizedType declared, boolean sortsEnums)
    implements Shape {

  enum Kind {
    OPTIONAL,
    LIST,
    DEQUE,
    SET,
    MAP
  }

  static final Map<Class<?>, Kind> KINDS =
      Map.ofEntries(
          Map.entry(Optional.class, Kind.OPTIONAL),
          Map.entry(List.class, Kind.LIST),
          Map.entry(ArrayList.class, Kind.LIST),
          Map.entry(Deque.class, Kind.DEQUE),
          Map.entry(Set.class, Kind.SET),
          Map.entry(SortedSet.class, Kind.SET),
          Map.entry(NavigableSet.class, Kind.SET),
          Map.entry(TreeSet.class, Kind.SET),
          Map.entry(HashSet.class, Kind.SET),
          Map.entry(LinkedHashSet.class, Kind.SET),
          Map.entry(EnumSet.class, Kind.SET),
          Map.entry(EnumMap.class, Kind.MAP),
          Map.entry(Map.class, Kind.MAP),
          Map.entry(SortedMap.class, Kind.MAP),
          Map.entry(NavigableMap.class, Kind.MAP),
          Map.entry(TreeMap.class, Kind.MAP),
          Map.entry(HashMap.class, Kind.MAP),
          Map.entry(LinkedHashMap.class, Kind.MAP));

  private static final String SORTED = "sorted";

  private static final List<Class<?>> EXTENSIBLE =
      List.of(
          ArrayList.class,
          LinkedList.class,
          ArrayDeque.class,
          HashMap.class,
          HashSet.class,
          TreeMap.class,
          TreeSet.class,
          EnumMap.class);

  /** The immutable collections of the JDK, Kotlin and Guava, which no interface identifies. */
  private static final Pattern IMMUTABLE =
      Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|CopiesList|Optional");

  private static final ClassValue<Boolean> IS_MUTABLE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return extendsPlainCollection(type) || !IMMUTABLE.matcher(type.getName()).find();
        }
      };

  /** Every collection is restored as a mutable one, so all uses of List.of() must stay apart. */
  static boolean isMutableCollection(Object value) {
    return IS_MUTABLE.get(value.getClass());
  }

  private static boolean extendsPlainCollection(Class<?> type) {
    return !ClassFields.isJdk(type)
        && EXTENSIBLE.stream().anyMatch(plain -> plain.isAssignableFrom(type));
  }

  @Override
  public boolean isMutable(Object value) {
    return isMutableCollection(value);
  }

  @Override
  public boolean canShare(Shape first, Object value) {
    return first == this
        || (first instanceof ContainerShape other
            && other.kind == kind
            && other.isForEnums() == isForEnums()
            && Arrays.equals(
                other.declared.getActualTypeArguments(), declared.getActualTypeArguments())
            && isDeclaredType(value));
  }

  private boolean isForEnums() {
    return declared.getRawType() == EnumSet.class || declared.getRawType() == EnumMap.class;
  }

  private boolean isDeclaredType(Object value) {
    return ((Class<?>) declared.getRawType()).isInstance(value);
  }

  @Override
  public void write(Object value, Output out) {
    if ((value instanceof SortedMap<?, ?> map && map.comparator() != null)
        || (value instanceof SortedSet<?> set && set.comparator() != null)) {
      throw out.unstorable(
          "has a comparator, which cannot be stored; use new TreeMap<>() or new TreeSet<>(), and"
              + " let the keys implement Comparable");
    } else if (out.form == Output.Form.CURRENT && hasOwnBehavior(value)) {
      throw out.unstorable(
          "is a %s whose own fields or rules for order, equality or size cannot be stored;"
                  .formatted(value.getClass().getName())
              + " use a plain collection such as new LinkedHashMap<>(), and apply those rules in"
              + " the machine");
    }
    Collection<?> elements =
        switch (kind) {
          case OPTIONAL -> ((Optional<?>) value).stream().toList();
          case LIST, DEQUE, SET -> (Collection<?>) value;
          case MAP -> ((Map<?, ?>) value).entrySet();
        };
    boolean sorted =
        value instanceof SortedMap
            || value instanceof SortedSet
            || (sortsEnums && (value instanceof EnumMap || value instanceof EnumSet));
    if (sorted) {
      out.json.writeStartObject().writeName(SORTED);
    }
    out.json.writeStartArray();
    if (out.form == Output.Form.CANONICAL && !sorted && (kind == Kind.SET || kind == Kind.MAP)) {
      elements.stream()
          .map(each -> ValueCodec.text(element, each, Output.Form.CANONICAL))
          .sorted()
          .forEach(out.json::writeRawValue);
    } else {
      for (Object each : elements) {
        out.write(element, each);
      }
    }
    out.json.writeEndArray();
    if (sorted) {
      out.json.writeEndObject();
    }
  }

  private static boolean hasOwnBehavior(Object value) {
    Class<?> type = value.getClass();
    return (value instanceof LinkedHashMap<?, ?> map && isAccessOrdered(map))
        || value instanceof IdentityHashMap
        || value instanceof WeakHashMap
        || (value instanceof BlockingDeque<?> queue
            && queue.remainingCapacity() < Integer.MAX_VALUE - queue.size())
        || (extendsPlainCollection(type)
            && (type.getDeclaredMethods().length > 0
                || ClassFields.of(type).all().stream().anyMatch(field -> !field.isSynthetic())));
  }

  /** The general test clones the map, for which a large state leaves no room. */
  private static <K, V> boolean isAccessOrdered(LinkedHashMap<K, V> map) {
    if (map.size() < 2) {
      return Containers.isAccessOrdered(map);
    }
    K first = map.keySet().iterator().next();
    V value = map.get(first);
    boolean hasMoved = map.keySet().iterator().next() != first;
    if (hasMoved) {
      map.putFirst(first, value);
    }
    return hasMoved;
  }

  @Override
  public Object read(Input in) {
    boolean sorted =
        in.json.currentToken() == JsonToken.PROPERTY_NAME && SORTED.equals(in.json.currentName());
    in.require((sorted ? in.json.nextToken() : in.json.currentToken()) == JsonToken.START_ARRAY);
    List<@Nullable Object> elements = new ArrayList<>();
    while (in.json.nextToken() != JsonToken.END_ARRAY) {
      elements.add(in.read(element));
    }
    in.require(!sorted || in.json.nextToken() == JsonToken.END_OBJECT);
    Object value;
    try {
      value = collect(elements, sorted);
    } catch (ClassCastException | NullPointerException e) {
      throw in.otherType(e); // The elements are null, or are no longer Comparable.
    }
    in.require(
        !in.isStrict
            || (size(value) == elements.size()
                && isDeclaredType(value)
                && (sorted || !isForEnums())));
    return value;
  }

  private static int size(Object container) {
    return switch (container) {
      case Optional<?> optional -> optional.isPresent() ? 1 : 0;
      case Map<?, ?> map -> map.size();
      default -> ((Collection<?>) container).size();
    };
  }

  private Object collect(List<@Nullable Object> elements, boolean sorted) {
    return switch (kind) {
      case OPTIONAL -> elements.stream().findFirst();
      case LIST -> elements;
      case DEQUE -> new LinkedList<>(elements);
      case SET -> {
        Set<@Nullable Object> set = newSet(sorted);
        set.addAll(elements);
        yield set;
      }
      case MAP -> {
        Map<Object, Object> map = newMap(sorted);
        for (Object each : elements) {
          var entry = (Map.Entry<?, ?>) requireNonNull(each);
          map.put(entry.getKey(), entry.getValue());
        }
        yield map;
      }
    };
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // The type argument of an EnumSet is an enum.
  private Set<@Nullable Object> newSet(boolean sorted) {
    if (declared.getRawType() == EnumSet.class) {
      return EnumSet.noneOf((Class) declared.getActualTypeArguments()[0]);
    }
    return sorted ? new TreeSet<>() : new LinkedHashSet<>();
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // The first type argument of an EnumMap is an enum.
  private Map<Object, Object> newMap(boolean sorted) {
    if (declared.getRawType() == EnumMap.class) {
      return new EnumMap((Class) declared.getActualTypeArguments()[0]);
    }
    return sorted ? new TreeMap<>() : new LinkedHashMap<>();
  }

  /** An entry of a map, as {@code [key, value]}, so that a key can have any supported type. */
  record Pair(Shape keys, Shape values) implements Shape {

    @Override
    public void write(Object value, Output out) {
      var entry = (Map.Entry<?, ?>) value;
      out.json.writeStartArray();
      out.write(keys, entry.getKey());
      out.write(values, entry.getValue());
      out.json.writeEndArray();
    }

    @Override
    public Object read(Input in) {
      in.require(in.json.currentToken() == JsonToken.START_ARRAY);
      var entry = new AbstractMap.SimpleImmutableEntry<>(in.readNext(keys), in.readNext(values));
      in.require(in.json.nextToken() == JsonToken.END_ARRAY);
      return entry;
    }
  }
}
