package dev.trimaran.events.toolkit.worker.core;

import java.util.Map;
import java.util.TreeMap;

/**
 * The start of a handler's backlog that has only missed events. The stream's other events in that
 * range were delivered, and a retry must not repeat them.
 *
 * @param end the position from which the backlog has all types
 * @param types the earlier position of each missed type
 */
public record MissedPrefix(long end, Map<String, Long> types) {
  public static final MissedPrefix NONE = new MissedPrefix(0, Map.of());

  long from(String type) {
    return types.getOrDefault(type, end);
  }

  /** Adds a missed event to a backlog that starts at the given position. */
  MissedPrefix with(Item event, long start) {
    Map<String, Long> all = new TreeMap<>(types);
    all.replaceAll((type, from) -> Math.max(from, start));
    all.put(event.type(), event.position());
    return new MissedPrefix(Math.max(end, start), all);
  }
}
