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

  private @Nullable String find(String location, @Nullable Object written, @Nullable Object read) {
    if (Objects.equals(written, read)) {
      return null;
    }
    if (written == null || read == null) {
      return written == null && read instanceof Optional<?>
          ? null
          : describe(location, written, read);
    }
    if (written instanceof Record && written.getClass() == read.getClass()) {
      return compareRecords(written, read);
    }
    if (written instanceof Optional<?> first && read instanceof Optional<?> second) {
      return find(location, first.orElse(null), second.orElse(null));
    }
    if (written instanceof Map<?, ?> first && read instanceof Map<?, ?> second) {
      return compareMaps(location, first, second);
    }
    if (written instanceof Collection<?> first && read instanceof Collection<?> second) {
      boolean sets =
          first instanceof Set<?> && second instanceof Set<?> && first.size() != second.size();
      return sets ? describe(location, written, read) : compareSequences(location, first, second);
    }
    if (written.getClass().isArray() && written.getClass() == read.getClass()) {
      return compareArrays(location, written, read);
    }
    boolean same = written.getClass() == read.getClass() && !overridesEquals(written.getClass());
    return same && mapper.writeValueAsString(written).equals(mapper.writeValueAsString(read))
        ? null
        : describe(location, written, read);
  }

  private static String describe(String location, @Nullable Object written, @Nullable Object read) {
    return "%s was %s and would be read as %s".formatted(location, name(written), name(read));
  }

  private static String name(@Nullable Object value) {
    return value == null ? "null" : "the %s %s".formatted(value.getClass().getSimpleName(), value);
  }

  private static boolean overridesEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("cannot find the equals method", e);
    }
  }

  private @Nullable String compareRecords(Object written, Object read) {
    for (RecordComponent component : written.getClass().getRecordComponents()) {
      String location = written.getClass().getSimpleName() + "." + component.getName();
      String difference = find(location, valueOf(component, written), valueOf(component, read));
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

  private @Nullable String compareMaps(String location, Map<?, ?> written, Map<?, ?> read) {
    if (!written.keySet().equals(read.keySet())) {
      return describe(location, written, read);
    }
    for (Map.Entry<?, ?> entry : written.entrySet()) {
      String difference = find(location, entry.getValue(), read.get(entry.getKey()));
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }

  private @Nullable String compareSequences(
      String location, Collection<?> written, Collection<?> read) {
    Iterator<?> first = written.iterator();
    Iterator<?> second = read.iterator();
    while (first.hasNext() && second.hasNext()) {
      String difference = find(location, first.next(), second.next());
      if (difference != null) {
        return difference;
      }
    }
    return first.hasNext() || second.hasNext() ? describe(location, written, read) : null;
  }

  private @Nullable String compareArrays(String location, Object written, Object read) {
    int length = Array.getLength(written);
    if (length != Array.getLength(read)) {
      return describe(location, written, read);
    }
    for (int i = 0; i < length; i++) {
      String difference = find(location, Array.get(written, i), Array.get(read, i));
      if (difference != null) {
        return difference;
      }
    }
    return null;
  }
}
