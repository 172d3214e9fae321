package dev.trimaran.events.core.model;

import java.util.List;

/**
 * A query that selects events by type and tag. A writer uses a query to describe the events that
 * its decision depends on. A query consists of items, and an event matches the query if it matches
 * any item. A query without items matches every event.
 *
 * @see <a href="https://dcb.events">Dynamic consistency boundary</a>
 */
public record EventQuery(List<Item> items) {

  /** The maximum total number of types and tags in a query. */
  public static final int MAX_TERMS = 1024;

  public EventQuery {
    items = List.copyOf(items);
  }

  /**
   * Matches an event that has one of the {@code types} and all of the {@code tags}. If {@code
   * types} is empty, any type matches.
   */
  public record Item(List<String> types, List<String> tags) {
    public Item {
      types = List.copyOf(types);
      tags = List.copyOf(tags);
    }

    /** Returns whether the item has no types and no tags, and therefore matches every event. */
    public boolean isEmpty() {
      return types.isEmpty() && tags.isEmpty();
    }

    boolean matches(ProposedEvent event) {
      return (types.isEmpty() || types.contains(event.type())) && event.tags().containsAll(tags);
    }
  }

  /** Returns the total number of types and tags. An item without types or tags counts as one. */
  public int terms() {
    return items.stream()
        .mapToInt(item -> Math.max(1, item.types().size() + item.tags().size()))
        .sum();
  }

  /** Returns whether an event matches this query. */
  public boolean matches(ProposedEvent event) {
    return items.isEmpty() || items.stream().anyMatch(item -> item.matches(event));
  }
}
