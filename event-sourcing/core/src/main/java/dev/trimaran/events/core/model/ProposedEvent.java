package dev.trimaran.events.core.model;

import java.util.List;

/**
 * An event that a client wants to write. The arrays are not copied, so the caller must not modify
 * them afterward.
 *
 * @param type the event type, which must not be empty
 * @param data the payload, in a format chosen by the writer
 * @param metadata additional data from the writer, JSON by convention; may be empty
 * @param tags {@code key:value} strings that an {@link EventQuery} can match
 */
public record ProposedEvent(
    EventId id,
    String type,
    ContentType contentType,
    byte[] data,
    byte[] metadata,
    List<String> tags) {

  public ProposedEvent {
    tags = List.copyOf(tags);
  }
}
