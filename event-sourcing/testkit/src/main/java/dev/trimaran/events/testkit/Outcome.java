package dev.trimaran.events.testkit;

import java.util.List;

/** The outcome of a command. Each expectation throws an {@link AssertionError} when it fails. */
public final class Outcome<S, E> {

  private final Story.End<S, E> end;

  Outcome(Story.End<S, E> end) {
    this.end = end;
  }

  /** Expects exactly these events, in this order. */
  @SafeVarargs
  public final Outcome<S, E> then(E... events) {
    if (end.refusal() != null) {
      throw new AssertionError(
          end.description()
              + "expected the command to succeed, but it was rejected: "
              + end.refusal(),
          end.refusal());
    }
    Difference.check(end.description(), List.of(events), end.events());
    return this;
  }

  /** Expects that the command succeeds without events. */
  @SuppressWarnings("unchecked") // An empty array of anything holds no wrong element.
  public Outcome<S, E> thenNothing() {
    return then((E[]) new Object[0]);
  }

  /** Expects that the command is refused with an exception of this class. */
  public Outcome<S, E> thenRefused(Class<? extends RuntimeException> by) {
    return thenRefused(by, "");
  }

  /** Expects that the command is refused with a message that contains this text. */
  public Outcome<S, E> thenRefused(String message) {
    return thenRefused(RuntimeException.class, message);
  }

  /**
   * Expects that the command is refused with an exception of this class whose message contains this
   * text.
   */
  public Outcome<S, E> thenRefused(Class<? extends RuntimeException> by, String message) {
    Refusals.check(end, by, message);
    return this;
  }

  /** Expects this final state. */
  public Outcome<S, E> thenState(S state) {
    Difference.check(end.description(), List.of(state), List.of(end.state()));
    return this;
  }
}
