package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The events that a worker has passed.
 *
 * @param position the first position that has not been passed
 * @param types the event types that the worker follows
 * @param missed for each type that only another definition followed, the position from which its
 *     events were passed without being delivered
 * @param scopes the missed types whose first events only some keys have missed
 */
public record Coverage(
    long position, List<String> types, Map<String, Long> missed, Map<String, Scope> scopes) {

  public Coverage(long position, List<String> types, Map<String, Long> missed) {
    this(position, types, missed, Map.of());
  }

  /** Returns the coverage of a worker that has missed nothing. */
  public static Coverage at(long position, List<String> types) {
    return new Coverage(position, types, Map.of());
  }

  /** Continues with another definition. The types that it omits are missed from {@code from} on. */
  public Coverage adopt(List<String> followed, long from) {
    Coverage adopted = new Coverage(position, followed, missed).missing(types, from);
    return adopted.advance(adopted.readFrom());
  }

  /**
   * Continues with another definition. The types that it omits are missed from the position on, and
   * in the backlogs.
   */
  public Coverage adopt(List<String> followed, List<StoredBacklog> backlogs) {
    Map<String, Long> all = new TreeMap<>(adopt(followed, position).missed());
    Map<String, Scope> narrowed = new TreeMap<>();
    for (var entry : all.entrySet()) {
      String type = entry.getKey();
      Scope scope = scopes.getOrDefault(type, new Scope(0, Map.of())).startingAt(entry.getValue());
      if (followed.contains(type)) {
        scope = scope.without(type, backlogs);
      } else if (types.contains(type)) {
        scope = scope.with(type, backlogs);
      }
      entry.setValue(scope.from());
      if (scope.from() < scope.allFrom()) {
        narrowed.put(type, scope);
      }
    }
    var adopted = new Coverage(position, followed, all, narrowed);
    return adopted.advance(adopted.readFrom());
  }

  /** Records that any key may have missed any followed type from a position on. */
  public Coverage rewind(long from) {
    Map<String, Long> rewound = new TreeMap<>(missed);
    Map<String, Scope> widened = new TreeMap<>(scopes);
    for (String type : types) {
      rewound.merge(type, from, Math::min);
      widened.computeIfPresent(type, (_, scope) -> scope.widen(from));
    }
    return new Coverage(position, types, rewound, widened);
  }

  /** Records that some other definition follows the given types from a position on. */
  public Coverage missing(List<String> others, long from) {
    Map<String, Long> all = new TreeMap<>(missed);
    others.stream()
        .filter(type -> !types.contains(type))
        .forEach(type -> all.merge(type, from, Math::min));
    return new Coverage(position, types, all, scopes);
  }

  /** Returns the position of the first event that may still have to be delivered. */
  public long readFrom() {
    return missed.isEmpty()
        ? position
        : types.stream()
            .mapToLong(type -> missed.getOrDefault(type, position))
            .reduce(position, Math::min);
  }

  /** Returns whether missed events of a followed type remain. */
  public boolean isReplaying() {
    return readFrom() < position;
  }

  /** Returns whether an event has yet to be delivered. */
  public boolean isPending(String type, long at) {
    return at >= position || at >= missed.getOrDefault(type, position);
  }

  boolean isPending(Item item) {
    Scope scope = scopes.get(item.type());
    return isPending(item.type(), item.position()) && (scope == null || scope.contains(item));
  }

  /** Records that all pending events before a position have been delivered. */
  public Coverage advance(long next) {
    Map<String, Long> rest = missed;
    Map<String, Scope> restScopes = scopes;
    if (!missed.isEmpty()) {
      rest = new TreeMap<>(missed);
      for (String type : types) {
        rest.computeIfPresent(type, (_, from) -> next >= position ? null : Math.max(from, next));
      }
      restScopes = new TreeMap<>(scopes);
      restScopes.keySet().retainAll(rest.keySet());
    }
    return new Coverage(Math.max(position, next), types, rest, restScopes);
  }
}
