package dev.trimaran.events.testkit;

import java.util.List;

/** The outcome of a command. Each assertion throws an {@link AssertionError} if it fails. */
public final class Outcome<S, E> {

  private final DeciderScenario.Result<S, E> result;

  Outcome(DeciderScenario.Result<S, E> result) {
    this.result = result;
  }

  /** Asserts that the command produced exactly these events, in this order. */
  @SafeVarargs
  public final Outcome<S, E> then(E... events) {
    if (result.rejection() != null) {
      throw new AssertionError(
          result.description()
              + "expected the command to succeed, but it was rejected: "
              + result.rejection(),
          result.rejection());
    }
    Difference.check(result.description(), List.of(events), result.events());
    return this;
  }

  /** Asserts that the command succeeded without producing events. */
  @SuppressWarnings("unchecked") // The array is empty, so the cast is safe.
  public Outcome<S, E> thenNothing() {
    return then((E[]) new Object[0]);
  }

  /** Asserts that the command was rejected with an exception of the given class. */
  public Outcome<S, E> thenRefused(Class<? extends RuntimeException> exceptionType) {
    return thenRefused(exceptionType, "");
  }

  /** Asserts that the command was rejected with a message containing the given text. */
  public Outcome<S, E> thenRefused(String message) {
    return thenRefused(RuntimeException.class, message);
  }

  /**
   * Asserts that the command was rejected with an exception of the given class whose message
   * contains the given text.
   */
  public Outcome<S, E> thenRefused(
      Class<? extends RuntimeException> exceptionType, String message) {
    Rejections.check(result, exceptionType, message);
    return this;
  }

  /** Asserts that the final state equals the given state. */
  public Outcome<S, E> thenState(S state) {
    Difference.check(result.description(), List.of(state), List.of(result.state()));
    return this;
  }
}
