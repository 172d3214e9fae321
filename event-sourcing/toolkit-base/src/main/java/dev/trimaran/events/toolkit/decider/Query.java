package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the events that a decision depends on, by event class and tag. A tag is a label, such as
 * {@code course:1}, that is attached to an event when the event is written.
 *
 * <pre>{@code
 * Query.types(Enrolled.class).tags("course:1", "student:7")      // events with both tags
 * Query.tagged("course:1").or(Query.tagged("student:7"))         // events with either tag
 * }</pre>
 */
public record Query(List<Item> items) {

  public Query {
    items = List.copyOf(items);
  }

  /**
   * Matches events that have one of the given classes (any class if the list is empty) and all of
   * the given tags.
   */
  public record Item(List<Class<?>> types, List<String> tags) {
    public Item {
      types = List.copyOf(types);
      tags = List.copyOf(tags);
    }
  }

  /**
   * Returns a query for events of any of the given classes. A sealed interface stands for all
   * records that implement it.
   */
  public static Query types(Class<?>... types) {
    return new Query(List.of(new Item(List.of(types), List.of())));
  }

  /** Returns a query for events of any class that have all of the given tags. */
  public static Query tagged(String... tags) {
    return new Query(List.of(new Item(List.of(), List.of(tags))));
  }

  /** Returns this query restricted to events that also have all of the given tags. */
  public Query tags(String... additionalTags) {
    return new Query(
        items.stream()
            .map(item -> {
              List<String> tags = new ArrayList<>(item.tags());
              tags.addAll(List.of(additionalTags));
              return new Item(item.types(), tags);
            })
            .toList());
  }

  /** Returns a query for events that match this query or the other query. */
  public Query or(Query other) {
    List<Item> combined = new ArrayList<>(items);
    combined.addAll(other.items);
    return new Query(combined);
  }

  /**
   * Converts this query to a log query, using the serializer to map classes to event type names.
   */
  public EventQuery in(EventSerializer events) {
    return new EventQuery(
        items.stream()
            .map(item ->
                new EventQuery.Item(
                    item.types().stream().flatMap(type -> events.typesOf(type).stream()).toList(),
                    item.tags()))
            .toList());
  }
}
