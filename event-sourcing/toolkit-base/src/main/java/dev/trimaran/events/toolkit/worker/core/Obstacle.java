package dev.trimaran.events.toolkit.worker.core;

/** The kind of failure that has caused a backlog. It determines how the backlog is retried. */
public sealed interface Obstacle {

  /** The key is catching up, and its last call has succeeded, so its commands are finished. */
  record None() implements Obstacle {}

  /** The application's code has failed, or the outcome of the key's last call is unknown. */
  record FailedCall() implements Obstacle {}

  /** A call could not read a step, or the events of a command. Another instance may be able to. */
  record UnreadableState() implements Obstacle {}

  /**
   * A process manager cannot read or route an event, so the key is the event's stream.
   *
   * @param holdsAfterUs the deadlines that fall due after this time wait for the event; {@link
   *     Settings#NEVER} if the event was stuck under a release before 0.6.0
   */
  record UnreadableEvent(long holdsAfterUs) implements Obstacle {}
}
