package dev.trimaran.events.toolkit.process;

/**
 * A message that a process manager reacts to: an event, an expired deadline or a rejected command.
 *
 * @param <E> the type of the events that the process manager handles
 */
public sealed interface Input<E> {

  /** An event was recorded. */
  record Happened<E>(E event) implements Input<E> {}

  /**
   * A deadline set by {@link Action.Remind} has expired.
   *
   * @param process the id of the process that set the deadline
   */
  record Expired<E>(String process, String deadline) implements Input<E> {}

  /**
   * A command sent by the process was rejected.
   *
   * @param reason the message of the exception that the command's decider threw
   */
  record Refused<E>(Object command, String reason) implements Input<E> {}
}
