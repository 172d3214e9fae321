package dev.trimaran.events.testkit;

import java.util.List;

/** The outcome of a command. Each assertion throws an {@link AssertionError} if it fails. */
public final class Outcome<S, E> {

  private final Story.End<S, E> end;

  Outcome(Story.End<S, E> end) {
    this.end = end;
  }

  /** Asserts that the command produced exactly these events, in this order. */
  @SafeVarargs
  public final Outcome<S, E> then(E... events) {
    if (end.rejection() != null) {
      throw new AssertionError(
          end.description()
              + "expected the command to succeed, but it was rejected: "
              + end.rejection(),
          end.rejection());
    }
    Difference.check(end.description(), List.of(events), end.events());
    return this;
  }

  /** Asserts that the command succeeded without producing events. */
  @SuppressWarnings("unchecked") // The array is empty, so the cast is safe.
  public Outcome<S, E> thenNothing() {
    return then((E[]) new Object[0]);
  }

  /** Asserts that the command was rejected with an exception of the given class. */
  public Outcome<S, E> thenRefused(Class<? extends RuntimeException> by) {
    return thenRefused(by, "");
  }

  /** Asserts that the command was rejected with a message containing the given text. */
  public Outcome<S, E> thenRefused(String message) {
    return thenRefused(RuntimeException.class, message);
  }

  /**
   * Asserts that the command was rejected with an exception of the given class whose message
   * contains the given text.
   */
  public Outcome<S, E> thenRefused(Class<? extends RuntimeException> by, String message) {
    Rejections.check(end, by, message);
    return this;
  }

  /** Asserts that the final state equals the given state. */
  public Outcome<S, E> thenState(S state) {
    Difference.check(end.description(), List.of(state), List.of(end.state()));
    return this;
  }
}
