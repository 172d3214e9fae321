package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ValueType.Shape;
import dev.trimaran.apichaos.values.ValueType.Struct;
import java.util.List;

/**
 * One version of an application's classes. The stored forms have only simple names, so two versions
 * can be nested in different classes of one class loader.
 *
 * @param holder the name of the enclosing class
 * @param hasParameterNames whether it is compiled with {@code -parameters}
 */
record Version(String holder, Struct root, boolean hasParameterNames) {
  /** A class before and after some changes. The seed also determines the values. */
  record Pair(long seed, Version before, Version after, List<String> changes) {}

  boolean isKotlin() {
    return root.shape() == Shape.KOTLIN;
  }
}
