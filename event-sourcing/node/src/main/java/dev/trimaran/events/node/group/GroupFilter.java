package dev.trimaran.events.node.group;

import com.google.re2j.Pattern;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.node.filter.NameExpression;
import java.util.List;
import java.util.function.Predicate;

/** The event filter of a consumer group that reads {@code $all}, in a form that can be stored. */
public sealed interface GroupFilter {

  /** Accepts every event. */
  GroupFilter ALL = new All();

  /** Returns the filter in executable form. */
  EventFilter compiled();

  /** Matches every event. */
  record All() implements GroupFilter {
    @Override
    public EventFilter compiled() {
      return EventFilter.ALL;
    }
  }

  /** Matches events whose stream name or type starts with one of the prefixes. */
  record Prefix(EventFilter.Subject subject, List<String> prefixes) implements GroupFilter {
    public Prefix {
      prefixes = List.copyOf(prefixes);
    }

    @Override
    public EventFilter compiled() {
      return new EventFilter.Prefix(subject, prefixes);
    }
  }

  /**
   * Matches events whose stream name or type contains a match for a regular expression.
   *
   * @param expression the expression, which has already been validated
   */
  record Regex(EventFilter.Subject subject, String expression) implements GroupFilter {
    @Override
    public EventFilter compiled() {
      return new EventFilter.Matching(subject, search());
    }

    private Predicate<String> search() {
      try {
        return NameExpression.of(expression);
      } catch (IllegalArgumentException e) {
        // An older release may have stored an expression in RE2 syntax, so try that syntax.
        Pattern pattern = Pattern.compile(expression);
        return text -> pattern.matcher(text).find();
      }
    }
  }
}
