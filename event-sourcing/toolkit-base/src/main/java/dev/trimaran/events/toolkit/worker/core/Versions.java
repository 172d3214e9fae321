package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The newest version of each followed event type that a definition can read. */
public record Versions(Map<String, Integer> byType) {

  /** Releases before 0.6.0 record no versions. These are neither newer nor older than any. */
  public static final Versions UNKNOWN = new Versions(Map.of());

  public static Versions of(List<String> types, ToIntFunction<String> version) {
    Map<String, Integer> byType = new TreeMap<>();
    types.forEach(type -> byType.put(type, version.applyAsInt(type)));
    return new Versions(byType);
  }

  /** Returns whether a type that both definitions follow has a newer version in this one. */
  public boolean exceeds(Versions other) {
    return byType.entrySet().stream()
        .anyMatch(own -> own.getValue() > other.byType.getOrDefault(own.getKey(), own.getValue()));
  }
}
