package dev.trimaran.events.toolkit.process;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Derives ids deterministically from their cause, so that a repeated command gets the same id. */
final class DerivedIds {

  private DerivedIds() {}

  /** Returns the version 3 UUID (RFC 9562) for the given cause and part name. */
  static UUID id(UUID cause, String part) {
    return UUID.nameUUIDFromBytes((cause + " " + part).getBytes(StandardCharsets.UTF_8));
  }
}
