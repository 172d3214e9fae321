package dev.trimaran.events.testkit;

import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of two concurrent commands. Each assertion is checked for both commit orders, and
 * throws an {@link AssertionError} if it fails for either order.
 */
public final class ConcurrentOutcome<S, E> {

  private final List<Story.End<S, E>> ends;

  ConcurrentOutcome(Story.End<S, E> one, Story.End<S, E> other) {
    this.ends = List.of(one, other);
  }

  /** Asserts that exactly these events were produced, in any order. */
  @SafeVarargs
  public final ConcurrentOutcome<S, E> then(E... events) {
    for (Story.End<S, E> end : ends) {
      Difference.check(end.description(), inOrderOf(end.events(), List.of(events)), end.events());
    }
    return this;
  }

  /**
   * Returns the expected events in the order in which they occurred. Expected events that did not
   * occur come last.
   */
  private static <E> List<E> inOrderOf(List<E> happened, List<E> expected) {
    List<E> left = new ArrayList<>(expected);
    List<E> ordered = new ArrayList<>();
    for (E event : happened) {
      if (left.remove(event)) {
        ordered.add(event);
      }
    }
    ordered.addAll(left);
    return ordered;
  }

  /**
   * Asserts that the command that commits second is rejected with an exception of the given class.
   */
  public ConcurrentOutcome<S, E> thenSecondRefused(Class<? extends RuntimeException> by) {
    return thenSecondRefused(by, "");
  }

  /**
   * Asserts that the command that commits second is rejected with a message containing the given
   * text.
   */
  public ConcurrentOutcome<S, E> thenSecondRefused(String message) {
    return thenSecondRefused(RuntimeException.class, message);
  }

  /**
   * Asserts that the command that commits second is rejected with an exception of the given class
   * whose message contains the given text.
   */
  public ConcurrentOutcome<S, E> thenSecondRefused(
      Class<? extends RuntimeException> by, String message) {
    ends.forEach(end -> Rejections.check(end, by, message));
    return this;
  }

  /** Asserts that the final state equals the given state. */
  public ConcurrentOutcome<S, E> thenState(S state) {
    ends.forEach(end -> Difference.check(end.description(), List.of(state), List.of(end.state())));
    return this;
  }
}
