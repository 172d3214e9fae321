package dev.trimaran.events.core.model;

import dev.trimaran.base.Checks;

/**
 * The limits of the event store.
 *
 * @param eventBytes the maximum size of an event's data and metadata combined
 * @param appendBytes the maximum size of a command as it is written to the log
 * @param appendEvents the maximum number of events in a command
 * @param streamNameBytes the maximum UTF-8 length of a stream name, event type or tag
 * @param tags the maximum number of tags per event
 * @param deduplicationEvents the number of recent event ids that are remembered. Command results
 *     depend on this value, so it must be the same on every node and must never change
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
