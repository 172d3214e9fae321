package dev.trimaran.events.toolkit.log;

import java.util.List;

/**
 * A query that selects events by type and tags. It matches the events that match any of its items,
 * or all events if it has no items. It never returns system events, whose type or stream name
 * starts with {@code $}. The toolkit's checkpoints, process steps and snapshots are ordinary
 * events, which {@code JsonEvents.read} skips.
 *
 * <p>A query can contain up to {@link #MAX_TERMS} types and tags.
 *
 * @see <a href="https://dcb.events">Dynamic consistency boundary</a>
 */
public record EventQuery(List<Item> items) {

  /** The maximum total number of types and tags across all items. */
  public static final int MAX_TERMS = 1024;

  /** The query that matches all events. */
  public static final EventQuery ALL = new EventQuery(List.of());

  public EventQuery {
    items = List.copyOf(items);
  }

  /**
   * Matches an event whose type is one of {@code types} (any type when empty) and that has all of
   * {@code tags}.
   */
  public record Item(List<String> types, List<String> tags) {
    public Item {
      types = List.copyOf(types);
      tags = List.copyOf(tags);
    }

    boolean matches(ProposedEvent event) {
      return (types.isEmpty() || types.contains(event.type())) && event.tags().containsAll(tags);
    }
  }

  /** Returns whether the event matches this query. */
  public boolean matches(ProposedEvent event) {
    return items.isEmpty() || items.stream().anyMatch(item -> item.matches(event));
  }
}
