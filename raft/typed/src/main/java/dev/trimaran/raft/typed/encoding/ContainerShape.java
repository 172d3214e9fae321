package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.ParameterizedType;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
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
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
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

  @Override
  public void writeValue(Object value, JsonGenerator out, boolean canonical) {
    Collection<?> elements =
        switch (kind) {
          case OPTIONAL -> ((Optional<?>) value).stream().toList();
          case LIST, DEQUE, SET -> (Collection<?>) value;
          case MAP -> ((Map<?, ?>) value).entrySet();
        };
    boolean sorted =
        isSorted(value) || (sortsEnums && (value instanceof EnumMap || value instanceof EnumSet));
    if (sorted) {
      out.writeStartObject().writeName("sorted");
    }
    out.writeStartArray();
    if (canonical && !sorted && (kind == Kind.SET || kind == Kind.MAP)) {
      elements.stream()
          .map(each -> ValueCodec.canonicalText(element, each))
          .sorted()
          .forEach(out::writeRawValue);
    } else {
      for (Object each : elements) {
        element.write(each, out, canonical);
      }
    }
    out.writeEndArray();
    if (sorted) {
      out.writeEndObject();
    }
  }

  private static boolean isSorted(Object value) {
    if ((value instanceof SortedMap<?, ?> map && map.comparator() != null)
        || (value instanceof SortedSet<?> set && set.comparator() != null)) {
      throw new IllegalArgumentException(
          "the comparator of a sorted map or set cannot be stored; make its keys Comparable instead");
    }
    return value instanceof SortedMap || value instanceof SortedSet;
  }

  @Override
  public Object readValue(JsonParser in) {
    boolean sorted = in.currentToken() == JsonToken.START_OBJECT && "sorted".equals(in.nextName());
    Shape.expect(JsonToken.START_ARRAY, sorted ? in.nextToken() : in.currentToken());
    List<@Nullable Object> elements = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      elements.add(element.read(in));
    }
    if (sorted) {
      Shape.expect(JsonToken.END_OBJECT, in.nextToken());
    }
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
    public void writeValue(Object value, JsonGenerator out, boolean canonical) {
      var entry = (Map.Entry<?, ?>) value;
      out.writeStartArray();
      keys.write(entry.getKey(), out, canonical);
      values.write(entry.getValue(), out, canonical);
      out.writeEndArray();
    }

    @Override
    public Object readValue(JsonParser in) {
      Shape.expect(JsonToken.START_ARRAY, in.currentToken());
      in.nextToken();
      Object key = keys.read(in);
      in.nextToken();
      Object value = values.read(in);
      Shape.expect(JsonToken.END_ARRAY, in.nextToken());
      return new AbstractMap.SimpleImmutableEntry<>(key, value);
    }
  }
}
