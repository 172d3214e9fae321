package dev.trimaran.events.toolkit.worker.core;

/**
 * The events that the cursor has passed because they follow a held deadline of their process. Two
 * numbers describe any number of processes: those with a deadline that is due by {@code untilUs}.
 *
 * @param from the position of the first such event
 * @param untilUs the latest timestamp of such an event
 */
public record Waiting(long from, long untilUs) {

  Waiting with(Item event) {
    return new Waiting(Math.min(from, event.position()), Math.max(untilUs, event.timeUs()));
  }
}
