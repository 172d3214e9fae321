package dev.trimaran.events.core.model;

import dev.trimaran.base.Checks;

/**
 * The limits of the event store.
 *
 * @param eventBytes of one event, data and metadata together
 * @param appendBytes of one command as it is written to the log
 * @param appendEvents of one command
 * @param streamNameBytes of a stream's name in UTF-8; the same for a type and a tag
 * @param tags of one event
 * @param deduplicationEvents how many of the latest events are remembered by their ids. The results
 *     of commands depend on it, so it is the same on every node and never changes
 */
public record EventLimits(
    int eventBytes,
    int appendBytes,
    int appendEvents,
    int streamNameBytes,
    int tags,
    int deduplicationEvents) {

  public static final EventLimits DEFAULTS =
      new EventLimits(16 << 20, 32 << 20, 100_000, 64 << 10, 64, 100_000);

  public EventLimits {
    Checks.argument(
        eventBytes > 0 && eventBytes <= appendBytes,
        "eventBytes must be between 1 and appendBytes");
    Checks.argument(appendEvents > 0, "appendEvents must be positive");
    Checks.argument(streamNameBytes > 0, "streamNameBytes must be positive");
    Checks.argument(tags >= 0, "tags must not be negative");
    Checks.argument(
        deduplicationEvents >= appendEvents,
        "deduplicationEvents must be at least appendEvents, so that a retry of a whole command can"
            + " be detected");
  }
}
