package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Difference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The rules for comparing an event or a state with the copy that was read back. The application's
 * {@code equals} decides where there is one, and other objects are compared by their JSON.
 */
record RoundTripDifference(JsonMapper mapper) implements Comparison.Rules {

  /** Describes the first difference, or returns null if there is none. */
  static @Nullable String between(JsonMapper mapper, Object written, Object read) {
    Difference found = Comparison.between(written, read, new RoundTripDifference(mapper));
    return found == null
        ? null
        : "%s was %s and would be read as %s"
            .formatted(found.path(), name(found.written()), name(found.read()));
  }

  private static String name(@Nullable Object value) {
    return value == null ? "null" : "the %s %s".formatted(value.getClass().getSimpleName(), value);
  }

  @Override
  public Comparison.Verdict judge(@Nullable Object written, @Nullable Object read) {
    if (Objects.equals(written, read) || (written == null && read instanceof Optional)) {
      return Comparison.Verdict.SAME;
    }
    if (written instanceof Set<?> set && read instanceof List) {
      return verdict(Comparison.between(new ArrayList<>(set), read, this) == null);
    }
    if (written == null || read == null || hasParts(written)) {
      return Comparison.Verdict.UNDECIDED;
    }
    return verdict(
        written.getClass() == read.getClass()
            && !ClassFields.overridesEquals(written.getClass())
            && mapper.writeValueAsString(written).equals(mapper.writeValueAsString(read)));
  }

  private static boolean hasParts(Object value) {
    return value instanceof Record
        || value instanceof Optional
        || value instanceof Map
        || value instanceof Collection
        || value.getClass().isArray();
  }

  private static Comparison.Verdict verdict(boolean isSame) {
    return isSame ? Comparison.Verdict.SAME : Comparison.Verdict.DIFFERENT;
  }
}
