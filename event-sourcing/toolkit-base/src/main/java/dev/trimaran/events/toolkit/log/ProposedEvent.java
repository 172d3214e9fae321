package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.UUID;

/**
 * An event to be written. The arrays are not copied and must not be modified afterward.
 *
 * @param id the event id, which the store uses to detect a duplicate append
 * @param type the event type, which must not be empty
 * @param data the payload
 * @param metadata the metadata as a JSON object, or zero bytes if there is none
 * @param tags labels such as {@code course:1} that queries can match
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
