package dev.trimaran.events.core.group;

/** The action to take for a message that a consumer could not handle. */
public enum NackAction {
  /** Move the message to the group's dead-letter stream, from which an operator can replay it. */
  PARK,
  /**
   * Deliver the message again. If it has reached the retry limit, handle it as for {@link #PARK}.
   */
  RETRY,
  /** Drop the message. */
  SKIP,
  /** Disconnect the consumer, and deliver the message to another consumer. */
  STOP
}
