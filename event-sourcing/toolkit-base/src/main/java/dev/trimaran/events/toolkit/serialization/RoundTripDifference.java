package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Comparison.Verdict;
import dev.trimaran.base.reflect.Difference;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.introspect.AnnotatedMember;

/**
 * The rules for comparing a value with the copy that was read back. A copy is correct if all its
 * fields are the same. A field may differ only if neither the JSON nor {@code equals} depends on
 * it, as with a cached result.
 */
final class RoundTripDifference implements Comparison.Rules {

  private final ValueMapper values;
  private final boolean comparesAllFields;

  /** The objects whose properties are being compared. Skipping them ends a cycle. */
  private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

  private RoundTripDifference(ValueMapper values, boolean comparesAllFields) {
    this.values = values;
    this.comparesAllFields = comparesAllFields;
  }

  /** Describes the first difference, or returns null if there is none. */
  static @Nullable String between(ValueMapper values, Object written, Object read) {
    Difference found = Comparison.between(written, read, new RoundTripDifference(values, true));
    return found == null || new RoundTripDifference(values, false).isSame(written, read)
        ? null
        : "%s was %s and would be read as %s"
            .formatted(found.path(), name(found.written()), name(found.read()));
  }

  private static String name(@Nullable Object value) {
    return value == null ? "null" : "the %s %s".formatted(value.getClass().getSimpleName(), value);
  }

  private boolean isSame(@Nullable Object written, @Nullable Object read) {
    return Comparison.between(written, read, this) == null;
  }

  @Override
  public boolean ignores(Object owner, Field field) {
    return false;
  }

  @Override
  public boolean comparesOrder() {
    return false;
  }

  @Override
  public Verdict judge(@Nullable Object written, @Nullable Object read) {
    if (written == null || read == null) {
      return verdict(written == null && read instanceof Optional);
    }
    if (written instanceof Set<?> set && read instanceof List) {
      return verdict(isSame(new ArrayList<>(set), read));
    }
    Class<?> type = written.getClass();
    if (isContainer(written)) {
      return Verdict.UNDECIDED;
    } else if (ClassFields.isJdk(type) || type != read.getClass()) {
      return verdict(written.equals(read) || haveSameJson(written, read));
    } else if (comparesAllFields || (ClassFields.overridesEquals(type) && !written.equals(read))) {
      return Verdict.UNDECIDED;
    }
    List<AnnotatedMember> accessors = values.accessors(type);
    return verdict(
        accessors.isEmpty()
            ? written.equals(read) || haveSameJson(written, read)
            : haveSameProperties(accessors, written, read));
  }

  private boolean haveSameJson(Object written, Object read) {
    Class<?> type = written.getClass();
    return type == read.getClass()
        && !ClassFields.overridesEquals(type)
        && values.write(written, type).equals(values.write(read, type));
  }

  private boolean haveSameProperties(List<AnnotatedMember> accessors, Object written, Object read) {
    if (!open.add(written)) {
      return true;
    }
    try {
      return accessors.stream()
          .allMatch(accessor -> isSame(accessor.getValue(written), accessor.getValue(read)));
    } catch (IllegalArgumentException e) { // A getter needs a field that the copy lacks.
      return false;
    } finally {
      open.remove(written);
    }
  }

  private static boolean isContainer(Object value) {
    return value instanceof Optional
        || value instanceof Map
        || value instanceof Collection
        || value.getClass().isArray();
  }

  private static Verdict verdict(boolean isSame) {
    return isSame ? Verdict.SAME : Verdict.DIFFERENT;
  }
}
