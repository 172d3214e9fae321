package dev.trimaran.rules.canary.api;

import java.util.List;

/** The old version of an API. */
public sealed interface Before {

  static List<String> names() {
    return List.of();
  }

  static void forget() {}

  /** The only variant. */
  record First(String name) implements Before {}

  /** An annotation that programs use. */
  @interface Marker {}

  /** An interface that other people implement. */
  interface Exercise {
    default void optional() {}
  }
}
