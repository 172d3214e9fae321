package dev.trimaran.events.toolkit.serialization;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;

/**
 * Detects crypto-shredded events, which are events whose {@linkplain Subject data subject} has been
 * erased. The store keeps these events, but their data cannot be recovered because its encryption
 * key has been destroyed.
 */
public final class Shredded {

  /** The marker that the store adds to the metadata of such an event. */
  private static final String METADATA_FIELD = "$shredded";

  private Shredded() {}

  /** Returns whether the event's data subject has been erased. */
  public static boolean is(RecordedEvent event) {
    byte[] metadata = event.event().metadata();
    if (event.event().data().length > 0
        || !new String(metadata, StandardCharsets.ISO_8859_1).contains(METADATA_FIELD)) {
      return false;
    }
    try {
      return PlainJson.MAPPER.readTree(metadata).path(METADATA_FIELD).asBoolean(false);
    } catch (JacksonException e) {
      return false; // another client wrote metadata that is not JSON
    }
  }
}
