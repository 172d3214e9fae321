package dev.trimaran.events.testkit;

import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of two commands that were run concurrently by {@link
 * DeciderFixture#whenConcurrently}. The commands are run twice, once in each commit order. Each
 * assertion throws an {@link AssertionError} if it fails for either order.
 */
public final class ConcurrentOutcome<S, E> {

  private final List<DeciderScenario.Result<S, E>> results;

  ConcurrentOutcome(DeciderScenario.Result<S, E> first, DeciderScenario.Result<S, E> second) {
    this.results = List.of(first, second);
  }

  /** Asserts that exactly these events were produced, in any order. */
  @SafeVarargs
  public final ConcurrentOutcome<S, E> then(E... events) {
    for (DeciderScenario.Result<S, E> result : results) {
      Difference.check(
          result.description(), inOrderOf(result.events(), List.of(events)), result.events());
    }
    return this;
  }

  /**
   * Returns the expected events in the order in which they occurred. Expected events that did not
   * occur come last.
   */
  private static <E> List<E> inOrderOf(List<E> actual, List<E> expected) {
    List<E> remaining = new ArrayList<>(expected);
    List<E> ordered = new ArrayList<>();
    for (E event : actual) {
      if (remaining.remove(event)) {
        ordered.add(event);
      }
    }
    ordered.addAll(remaining);
    return ordered;
  }

  /**
   * Asserts that the command that commits second is rejected with an exception of the given class.
   */
  public ConcurrentOutcome<S, E> thenSecondRefused(
      Class<? extends RuntimeException> exceptionType) {
    return thenSecondRefused(exceptionType, "");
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
      Class<? extends RuntimeException> exceptionType, String message) {
    results.forEach(result -> Rejections.check(result, exceptionType, message));
    return this;
  }

  /** Asserts that the final state equals the given state. */
  public ConcurrentOutcome<S, E> thenState(S state) {
    results.forEach(
        result -> Difference.check(result.description(), List.of(state), List.of(result.state())));
    return this;
  }
}
