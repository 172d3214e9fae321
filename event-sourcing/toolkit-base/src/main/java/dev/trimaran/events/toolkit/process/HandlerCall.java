package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.UUID;

/**
 * Describes one call of an event handler.
 *
 * @param handler the handler's name
 * @param recorded the stored event, with its position and timestamp
 * @param idempotencyKey an ID that is the same whenever this call is repeated, on any instance, and
 *     differs for all other calls. Pass it to the called service, or use it as a command ID. It
 *     changes if the event is written again at another position after a restore, so prefer a
 *     business key, such as an invoice number, for calls that must never be repeated
 * @param attempt the number of this attempt, starting at 1. It starts again after a failover or a
 *     requested retry, so it cannot be used to detect duplicates
 */
public record HandlerCall(
    String handler, RecordedEvent recorded, UUID idempotencyKey, int attempt) {

  /** Returns the name of the event's stream. */
  public String stream() {
    return recorded.stream();
  }
}
