package dev.trimaran.events.toolkit.history;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An event in its current form, with the facts of its recording.
 *
 * @param type the current name of the event's type
 * @param event the event. If it was erased, the replacement that {@code JsonEvents.forgotten}
 *     declares, or else empty
 * @param time when the log recorded the event
 * @param metadata the application's {@code Metadata}, which an erasure does not remove
 */
public record HistoryEntry(
    String type,
    Optional<Object> event,
    boolean erased,
    Instant time,
    String stream,
    long revision,
    long position,
    Map<String, String> metadata) {}
