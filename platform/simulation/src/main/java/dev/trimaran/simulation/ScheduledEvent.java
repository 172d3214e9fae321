package dev.trimaran.simulation;

/** An event that the {@link Scheduler} runs at its virtual time. */
@FunctionalInterface
interface ScheduledEvent {

  /**
   * Runs the event.
   *
   * @param token the value that was passed when the event was scheduled. An event can compare this
   *     value with its current token to detect that it has since been canceled or rescheduled.
   * @return false if the event did nothing because it had been canceled or rescheduled
   */
  boolean run(long token);
}
