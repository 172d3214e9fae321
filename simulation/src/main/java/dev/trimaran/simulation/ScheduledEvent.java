package dev.trimaran.simulation;

/** An event that the {@link Scheduler} runs at its virtual time. */
@FunctionalInterface
interface ScheduledEvent {

  /**
   * Runs the event.
   *
   * @param token the value passed when the event was scheduled, used to detect stale events
   * @return false if the event was stale and did nothing
   */
  boolean run(long token);
}
