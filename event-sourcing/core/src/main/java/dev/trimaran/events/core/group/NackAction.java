package dev.trimaran.events.core.group;

/** The action to take for a message that a consumer could not handle. */
public enum NackAction {
  /** Park it; an operator can replay it. */
  PARK,
  /** Deliver it again; park it after too many retries. */
  RETRY,
  /** Drop it. */
  SKIP,
  /** Deliver it to another consumer, and disconnect this one. */
  STOP
}
