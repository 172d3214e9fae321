package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys that have missed an event type. A definition that drops a type passes over its events
 * from the checkpoint on, and over earlier events only in the backlogs that it delivers.
 *
 * @param allFrom the position from which all keys have missed the type
 * @param keys the earlier position of each key that had a backlog
 */
public record Scope(long allFrom, Map<String, Long> keys) {

  long from() {
    return keys.values().stream().reduce(allFrom, Math::min);
  }

  /** An unreadable event may belong to any key. */
  boolean contains(Item item) {
    return item.position() >= allFrom
        || item.position() >= keys.getOrDefault(item.key(), allFrom)
        || item.position() >= keys.getOrDefault(item.streamKey(), allFrom)
        || item.payload() instanceof Payload.Unreadable;
  }

  /** Includes all keys from a position on. */
  public Scope widen(long position) {
    return new Scope(Math.min(allFrom, position), keys);
  }

  /** Omits the events before a position. */
  Scope startingAt(long position) {
    Map<String, Long> rest = new TreeMap<>(keys);
    rest.replaceAll((key, from) -> Math.max(from, position));
    return new Scope(Math.max(allFrom, position), rest);
  }

  Scope with(String type, List<StoredBacklog> backlogs) {
    Map<String, Long> all = new TreeMap<>(keys);
    backlogs.forEach(each -> all.merge(each.key(), each.from(type), Math::min));
    return new Scope(allFrom, all);
  }

  /** Omits the keys whose backlogs still have all their missed events. */
  Scope without(String type, List<StoredBacklog> backlogs) {
    Map<String, Long> rest = new TreeMap<>(keys);
    backlogs.forEach(each ->
        rest.computeIfPresent(each.key(), (key, from) -> from < each.from(type) ? from : null));
    return new Scope(allFrom, rest);
  }
}
