package dev.trimaran.events.toolkit.process;

import java.time.Duration;
import java.time.Instant;

/**
 * An action taken by a process, which is one instance of a process manager. Actions are stored in
 * the log, and the process's state is rebuilt by replaying them.
 */
public sealed interface Action {

  /** Sends a command to a stream. */
  record Send(String stream, Object command) implements Action {}

  /**
   * Sets a deadline: a named timer that sends {@link Input.Expired} to the process. The delay
   * {@code after} is measured from the time of the input that is being handled. An existing
   * deadline with the same name is replaced.
   */
  record Remind(String deadline, Duration after) implements Action {

    /** Sets a deadline at an instant instead of after a delay. */
    public static RemindAt at(String deadline, Instant instant) {
      return new RemindAt(deadline, instant);
    }
  }

  /**
   * Like {@link Remind}, but sets the deadline at an instant. If the instant precedes the input
   * that is being handled, the deadline is due at the time of that input. Several such deadlines
   * expire in the order of their instants.
   */
  record RemindAt(String deadline, Instant instant) implements Action {}

  /** Cancels the deadline with this name, if it exists. */
  record Cancel(String deadline) implements Action {}

  /** Records a fact in the process's state. This action has no other effect. */
  record Remember(Object fact) implements Action {}

  /**
   * Ends the process and cancels its deadlines. Its ID is retired permanently. A later event of the
   * type that started the process makes the ID stuck, unless the definition {@linkplain
   * ProcessDefinition#ignoresEventsAfterEnd ignores it}, and other events are ignored. If one of
   * its remaining commands is rejected, the worker calls {@link ProcessListener#rejected}.
   */
  record End() implements Action {}
}
