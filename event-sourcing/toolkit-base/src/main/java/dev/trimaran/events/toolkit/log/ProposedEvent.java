package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.UUID;

/**
 * An event to be written. The record owns the arrays from then on.
 *
 * @param id by which the store recognizes a repeated append
 * @param type not empty
 * @param data the event itself
 * @param metadata further data about it, a JSON object or empty
 * @param tags words such as {@code course:1} that queries match
 */
public record ProposedEvent(
    UUID id,
    String type,
    ContentType contentType,
    byte[] data,
    byte[] metadata,
    List<String> tags) {

  public ProposedEvent {
    Checks.argument(!type.isEmpty(), "the event type must not be empty");
    tags = List.copyOf(tags);
  }
}
