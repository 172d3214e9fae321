package dev.trimaran.events.toolkit.process.steps;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Derives a new id deterministically from the id of an event or other cause, so that a resent
 * command gets the same id as the original command.
 */
public final class DerivedIds {

  private DerivedIds() {}

  /**
   * Returns a name-based (version 3) UUID, as defined by RFC 9562. Different values of {@code part}
   * give different ids for the same cause.
   */
  public static UUID id(UUID cause, String part) {
    return UUID.nameUUIDFromBytes((cause + " " + part).getBytes(StandardCharsets.UTF_8));
  }
}
