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
import java.util.function.Supplier;

/**
 * The set of events that a decision depends on. The decision's events are appended only if no other
 * event has been added to this set since it was read.
 */
sealed interface Scope {

  /** Returns the request that reads the first page. */
  Read read();

  /**
   * Returns an append that is rejected if the scope has an event after {@code last} (see {@link
   * Page#last}).
   */
  Append append(List<ProposedEvent> events, long last);

  /**
   * Returns the values of a stored event that belong to this scope. An upcaster can split an event
   * into several values.
   */
  List<Object> within(RecordedEvent event, List<Object> values, EventSerializer events);

  /** Returns the stream to which a new event is written. */
  String streamOf(Supplier<ProposedEvent> event);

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
    public List<Object> within(RecordedEvent event, List<Object> values, EventSerializer events) {
      return values;
    }

    @Override
    public String streamOf(Supplier<ProposedEvent> event) {
      return name;
    }

    @Override
    public String toString() {
      return "stream " + name;
    }
  }

  /**
   * A scope that consists of all events matching a query (a dynamic consistency boundary). Each new
   * event is written to a stream that is named after the event's first tag: the tag {@code
   * course:1} gives the stream {@code course-1}. An event without tags is written to a stream that
   * is named after the event's type.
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
     * Filters the deserialized events by type, because an upcaster can split an old event into
     * several events, some of whose types the query does not select.
     */
    @Override
    public List<Object> within(RecordedEvent event, List<Object> values, EventSerializer events) {
      boolean anyType = query.items().stream().allMatch(item -> item.types().isEmpty());
      return anyType
          ? values
          : values.stream()
              .filter(value -> query.matches(withType(event, events.typesOf(value.getClass()))))
              .toList();
    }

    private static ProposedEvent withType(RecordedEvent event, List<String> types) {
      ProposedEvent old = event.event();
      return new ProposedEvent(
          old.id(), types.getFirst(), old.contentType(), old.data(), old.metadata(), old.tags());
    }

    @Override
    public String streamOf(Supplier<ProposedEvent> event) {
      return streamOf(event.get());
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
