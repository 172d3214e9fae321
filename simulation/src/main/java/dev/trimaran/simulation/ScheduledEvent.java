package dev.trimaran.simulation;

/** An event that the {@link Scheduler} runs at its virtual time. */
@FunctionalInterface
interface ScheduledEvent {

  /**
   * Runs the event.
   *
   * @param token the value that was passed when the event was scheduled. An event can use the token
   *     to detect that it is stale, which means canceled or rescheduled.
   * @return false if the event was stale and did nothing
   */
  boolean run(long token);
}
