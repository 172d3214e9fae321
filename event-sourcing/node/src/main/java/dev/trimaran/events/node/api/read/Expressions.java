package dev.trimaran.events.node.api.read;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.filter.NameExpression;

/** Checks the regular expressions in clients' filters. */
public final class Expressions {

  /** The maximum length of an expression, in characters. */
  static final int MAX_LENGTH = 4_096;

  private Expressions() {}

  /**
   * Returns a filter that matches an event if the expression is found anywhere in the event's
   * stream name or type, as selected by {@code subject}.
   */
  static EventFilter filter(EventFilter.Subject subject, String expression) {
    return new EventFilter.Matching(subject, check(expression));
  }

  /**
   * Parses an expression. Rejects the expression if it is malformed or if evaluating it could take
   * long enough to stall the node.
   */
  public static NameExpression check(String expression) {
    if (expression.length() > MAX_LENGTH) {
      throw Failures.invalid(
          "a regular expression can have at most "
              + MAX_LENGTH
              + " characters, but this one has "
              + expression.length());
    }
    try {
      return NameExpression.of(expression);
    } catch (IllegalArgumentException e) {
      throw Failures.invalid(
          "the regular expression " + expression + " is invalid or unsupported: " + e.getMessage());
    }
  }

  /** Estimates the heap that {@link #check} and its result need. */
  public static long heapBytes(String expression) {
    return expression.isEmpty() || expression.length() > MAX_LENGTH
        ? 0
        : NameExpression.heapBytes(expression);
  }
}
