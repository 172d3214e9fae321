package dev.trimaran.learn.grader;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to the objects in the static fields of a learner's classes. {@link Determinism}
 * finds assignments to static fields in the bytecode, but a {@code static final} collection changes
 * without an assignment. This class compares the contents of each field with its initial contents.
 */
final class StaticState {

  /** How deep the contents of a field are compared. The limit also ends cycles of references. */
  private static final int MAX_DEPTH = 4;

  private static final ClassValue<StaticState> STATES =
      new ClassValue<>() {
        @Override
        protected StaticState computeValue(Class<?> solution) {
          return new StaticState(solution);
        }
      };

  private final String packageName;
  private final Map<Field, Object> initial = new LinkedHashMap<>();
  private volatile @Nullable Field changed;

  private StaticState(Class<?> solution) {
    packageName = solution.getPackageName();
    try {
      for (String name : new TreeSet<>(Determinism.check(solution))) {
        Class<?> type = Class.forName(name.replace('/', '.'), false, solution.getClassLoader());
        for (Field field : type.getDeclaredFields()) {
          if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
            initial.put(field, contents(read(field, null), 0));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("a class of the solution is missing", e);
    }
  }

  /**
   * Returns the state of a solution. The first call runs the {@link Determinism} check and records
   * the initial contents, so it must precede the creation of any instance.
   */
  static StaticState of(Class<?> solution) {
    return STATES.get(solution);
  }

  /** Remembers a changed field, even if a later step restores its initial contents. */
  void observe() {
    initial.forEach((field, before) -> {
      if (changed == null && !before.equals(contents(read(field, null), 0))) {
        changed = field;
      }
    });
  }

  /** Describes the first field whose contents have changed, if there is one. */
  Optional<String> change() {
    observe();
    return Optional.ofNullable(changed)
        .map(field ->
            "expected the static field "
                + field.getDeclaringClass().getSimpleName()
                + "."
                + field.getName()
                + " to stay constant, but its contents changed");
  }

  /** Returns a copy of a value that can be compared with {@code equals}. */
  private Object contents(@Nullable Object value, int depth) {
    if (value == null || depth > MAX_DEPTH) {
      return "";
    }
    return switch (value) {
      case Map<?, ?> map -> contents(map.entrySet(), depth);
      case Map.Entry<?, ?> entry ->
          List.of(contents(entry.getKey(), depth), contents(entry.getValue(), depth));
      case Collection<?> all -> all.stream().map(each -> contents(each, depth + 1)).toList();
      case AtomicReference<?> reference -> contents(reference.get(), depth + 1);
      case Number _ -> value.toString();
      case CharSequence _ -> value.toString();
      case AtomicBoolean _ -> value.toString();
      case BitSet _ -> value.toString();
      case Object array when array.getClass().isArray() ->
          IntStream.range(0, Array.getLength(array))
              .mapToObj(i -> contents(Array.get(array, i), depth + 1))
              .toList();
      case Object own when own.getClass().getPackageName().equals(packageName) ->
          fields(own, depth);
      default -> value;
    };
  }

  private List<Object> fields(Object owner, int depth) {
    List<Object> values = new ArrayList<>();
    for (Field field : owner.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        values.add(contents(read(field, owner), depth + 1));
      }
    }
    return values;
  }

  private static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
