package dev.trimaran.rules.canary.api;

import java.util.List;

/** The new version of the API, with breaking changes. */
public sealed interface Latest {

  static List<Integer> names() {
    return List.of();
  }

  /** The old variant with one more component. */
  record First(String name, int age) implements Latest {}

  /** A new variant, which existing switches do not cover. */
  record Second() implements Latest {}

  /** Existing uses lack the first element. */
  @interface Marker {
    int required();

    int harmless() default 0;
  }

  /** Existing implementations lack the first two methods. A new default method is harmless. */
  interface Exercise {
    void optional();

    void required();

    default void harmless() {}
  }
}
