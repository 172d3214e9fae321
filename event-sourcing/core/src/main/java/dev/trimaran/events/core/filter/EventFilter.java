package dev.trimaran.events.core.filter;

import dev.trimaran.events.core.model.RecordedEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Selects events by stream name or by event type. */
public sealed interface EventFilter {

  /** The filter that matches every event. */
  EventFilter ALL = new All();

  /** The event attribute that a filter examines. */
  enum Subject {
    STREAM,
    TYPE;

    String of(String stream, String type) {
      return this == STREAM ? stream : type;
    }
  }

  boolean matches(String stream, String type);

  default boolean matches(RecordedEvent event) {
    return matches(event.stream(), event.type());
  }

  /** Returns a selector for one page, which selects at least the matching events. */
  default EventSelector selector() {
    // Stream names rarely repeat, so testing an expression twice would cost more than it saves.
    if (this instanceof All
        || (this instanceof Matching matching && matching.subject == Subject.STREAM)) {
      return EventSelector.ALL;
    }
    EventFilter filter = forOnePage();
    return (position, stream, type) -> filter.matches(stream, type);
  }

  /**
   * Returns an equivalent filter that may store its result for each name. It is not thread-safe,
   * and its memory grows with the events that it has tested.
   */
  default EventFilter forOnePage() {
    return this;
  }

  /** Matches every event. */
  record All() implements EventFilter {
    @Override
    public boolean matches(String stream, String type) {
      return true;
    }
  }

  /** Matches events whose stream name or type starts with one of the prefixes. */
  record Prefix(Subject subject, List<String> prefixes) implements EventFilter {
    public Prefix {
      prefixes = List.copyOf(prefixes);
    }

    @Override
    public boolean matches(String stream, String type) {
      String text = subject.of(stream, type);
      for (String prefix : prefixes) {
        if (text.startsWith(prefix)) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Matches events whose stream name or type satisfies a predicate, such as a regular expression.
   * The caller must ensure that the predicate runs in time linear in the length of its input.
   */
  record Matching(Subject subject, Predicate<String> test) implements EventFilter {
    @Override
    public boolean matches(String stream, String type) {
      return test.test(subject.of(stream, type));
    }

    @Override
    public EventFilter forOnePage() {
      Map<String, Boolean> results = new HashMap<>();
      return new Matching(subject, name -> results.computeIfAbsent(name, test::test));
    }
  }
}
