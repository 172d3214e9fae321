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

  /** The read of the first page. */
  Read read();

  /**
   * An append that is refused if the scope has an event after {@code last}, as in {@link
   * Page#last}.
   */
  Append append(List<ProposedEvent> events, long last);

  /** The present form of an event, without values that do not belong to the scope. */
  List<Object> within(RecordedEvent event, EventSerializer events);

  /** One stream. */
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
   * A dynamic consistency boundary. Each event goes to the stream of its first tag ({@code
   * course:1} to {@code course-1}), or of its type when it has none.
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

    /** An event that was split may have become values of other types than those of the query. */
    @Override
    public List<Object> within(RecordedEvent event, EventSerializer events) {
      List<Object> today = events.read(event);
      boolean anyType = query.items().stream().allMatch(item -> item.types().isEmpty());
      return anyType
          ? today
          : today.stream()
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
