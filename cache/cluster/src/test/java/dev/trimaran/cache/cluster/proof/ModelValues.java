package dev.trimaran.cache.cluster.proof;

import dev.trimaran.base.random.SeededRandomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Helpers that copy and hash the immutable values of a state. */
final class ModelValues {

  private ModelValues() {}

  static <T> List<T> plus(List<T> list, T item) {
    List<T> next = new ArrayList<>(list.size() + 1);
    next.addAll(list);
    next.add(item);
    return Collections.unmodifiableList(next);
  }

  static <T> List<T> minus(List<T> list, T item) {
    List<T> next = new ArrayList<>(list);
    next.remove(item);
    return Collections.unmodifiableList(next);
  }

  static <T> List<T> with(List<T> list, int index, T item) {
    List<T> next = new ArrayList<>(list);
    next.set(index, item);
    return Collections.unmodifiableList(next);
  }

  /** States differ in a few small numbers, for which the hashes of records collide too often. */
  static int hash(@Nullable Object... parts) {
    long hash = 0;
    for (Object part : parts) {
      hash = SeededRandomness.mix(hash + Objects.hashCode(part) + 1);
    }
    return (int) hash;
  }
}
