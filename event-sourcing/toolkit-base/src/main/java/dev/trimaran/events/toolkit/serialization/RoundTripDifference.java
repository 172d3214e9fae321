package dev.trimaran.events.toolkit.serialization;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Finds the difference between a value that was written and the value that was read back. */
final class RoundTripDifference {

  private final JsonMapper mapper;

  private RoundTripDifference(JsonMapper mapper) {
    this.mapper = mapper;
  }

  /**
   * Describes the first difference, or returns null if there is none. Values whose class does not
   * override {@code equals} are compared by their JSON.
   */
  static @Nullable String between(JsonMapper mapper, Object written, Object read) {
    return new RoundTripDifference(mapper).find(written.getClass().getSimpleName(), written, read);
  }

  private @Nullable String find(String where, @Nullable Object written, @Nullable Object read) {
    if (Objects.equals(written, read)) {
      return null;
    }
    if (written == null || read == null) {
      return written == null && read instanceof Optional<?> ? null : describe(where, written, read);
    }
    if (written instanceof Record && written.getClass() == read.getClass()) {
      return ofRecords(written, read);
    }
    if (written instanceof Optional<?> one && read instanceof Optional<?> other) {
      return find(where, one.orElse(null), other.orElse(null));
    }
    if (written instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      return ofMaps(where, one, other);
    }
    if (written instanceof Collection<?> one && read instanceof Collection<?> other) {
      boolean sets = one instanceof Set<?> && other instanceof Set<?> && one.size() != other.size();
      return sets ? describe(where, written, read) : ofSequences(where, one, other);
    }
    if (written.getClass().isArray() && written.getClass() == read.getClass()) {
      return ofArrays(where, written, read);
    }
    boolean same = written.getClass() == read.getClass() && !hasEquality(written.getClass());
    return same && mapper.writeValueAsString(written).equals(mapper.writeValueAsString(read))
        ? null
        : describe(where, written, read);
  }

  private static String describe(String where, @Nullable Object written, @Nullable Object read) {
    return "%s was %s and would be read as %s".formatted(where, name(written), name(read));
  }

  private static String name(@Nullable Object value) {
    return value == null ? "null" : "the %s %s".formatted(value.getClass().getSimpleName(), value);
  }

  private static boolean hasEquality(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("cannot find the equals method", e);
    }
  }

  private @Nullable String ofRecords(Object written, Object read) {
    for (RecordComponent component : written.getClass().getRecordComponents()) {
      String where = written.getClass().getSimpleName() + "." + component.getName();
      String difference = find(where, valueOf(component, written), valueOf(component, read));
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }

  private static @Nullable Object valueOf(RecordComponent component, Object record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(component + " cannot be read", e);
    }
  }

  private @Nullable String ofMaps(String where, Map<?, ?> written, Map<?, ?> read) {
    if (!written.keySet().equals(read.keySet())) {
      return describe(where, written, read);
    }
    for (Map.Entry<?, ?> entry : written.entrySet()) {
      String difference = find(where, entry.getValue(), read.get(entry.getKey()));
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }

  private @Nullable String ofSequences(String where, Collection<?> written, Collection<?> read) {
    Iterator<?> one = written.iterator();
    Iterator<?> other = read.iterator();
    while (one.hasNext() && other.hasNext()) {
      String difference = find(where, one.next(), other.next());
      if (difference != null) {
        return difference;
      }
    }
    return one.hasNext() || other.hasNext() ? describe(where, written, read) : null;
  }

  private @Nullable String ofArrays(String where, Object written, Object read) {
    int length = Array.getLength(written);
    if (length != Array.getLength(read)) {
      return describe(where, written, read);
    }
    for (int i = 0; i < length; i++) {
      String difference = find(where, Array.get(written, i), Array.get(read, i));
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }
}
