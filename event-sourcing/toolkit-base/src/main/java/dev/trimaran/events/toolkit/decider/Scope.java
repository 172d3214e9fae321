package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.util.ArrayList;
import java.util.List;

/**
 * The events that a decision depends on. No other event may be written to the scope between reading
 * and appending.
 */
sealed interface Scope {

  /** Returns the request that reads the first page. */
  Read read();

  /**
   * Returns an append that is rejected if the scope has an event after {@code last} (see {@link
   * Page#last}).
   */
  Append append(List<ProposedEvent> events, long last);

  /** Deserializes an event to its current version, omitting values that are outside the scope. */
  List<Object> within(RecordedEvent event, EventSerializer events);

  /** A scope that consists of one stream. */
  record Stream(String name) implements Scope {

    @Override
    public Read read() {
      return Read.stream(name).upToDate();
    }

    @Override
    public Append append(List<ProposedEvent> events, long last) {
      ExpectedRevision expected =
          last == Page.NONE ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last);
      return Append.to(name, expected, events);
    }

    @Override
    public List<Object> within(RecordedEvent event, EventSerializer events) {
      return events.read(event);
    }

    @Override
    public String toString() {
      return "stream " + name;
    }
  }

  /**
   * A dynamic consistency boundary. Each new event is written to the stream named after its first
   * tag (the tag {@code course:1} gives the stream {@code course-1}), or after its type if it has
   * no tags.
   */
  record Boundary(EventQuery query) implements Scope {

    @Override
    public Read read() {
      return Read.matching(query).upToDate();
    }

    @Override
    public Append append(List<ProposedEvent> events, long last) {
      List<StreamAppend> writes = new ArrayList<>();
      for (ProposedEvent event : events) {
        writes.add(new StreamAppend(streamOf(event), ExpectedRevision.ANY, List.of(event)));
      }
      return new Append(writes, new AppendCondition(query, last));
    }

    /**
     * Filters the values, because splitting an old event can yield types that the query does not
     * select.
     */
    @Override
    public List<Object> within(RecordedEvent event, EventSerializer events) {
      List<Object> upcast = events.read(event);
      boolean anyType = query.items().stream().allMatch(item -> item.types().isEmpty());
      return anyType
          ? upcast
          : upcast.stream()
              .filter(value -> query.matches(as(event, events.typesOf(value.getClass()))))
              .toList();
    }

    private static ProposedEvent as(RecordedEvent event, List<String> types) {
      ProposedEvent old = event.event();
      return new ProposedEvent(
          old.id(), types.getFirst(), old.contentType(), old.data(), old.metadata(), old.tags());
    }

    private static String streamOf(ProposedEvent event) {
      return event.tags().isEmpty() ? event.type() : event.tags().getFirst().replaceFirst(":", "-");
    }

    @Override
    public String toString() {
      return "the set of events matching " + query;
    }
  }
}
