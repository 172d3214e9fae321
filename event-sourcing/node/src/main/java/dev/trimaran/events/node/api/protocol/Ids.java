package dev.trimaran.events.node.api.protocol;

import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.core.model.EventId;
import java.util.HexFormat;

/** Converts event ids between their protocol form and {@link EventId}. */
public final class Ids {

  private Ids() {}

  public static EventId read(UUID id) {
    return switch (id.getValueCase()) {
      case STRUCTURED ->
          new EventId(
              id.getStructured().getMostSignificantBits(),
              id.getStructured().getLeastSignificantBits());
      case STRING -> parse(id.getString());
      case VALUE_NOT_SET -> throw Failures.invalid("an event has no id");
    };
  }

  /**
   * Parses a UUID with or without dashes. Some clients, such as the Emmett library, omit the
   * dashes.
   */
  private static EventId parse(String text) {
    try {
      if (text.length() == 32) {
        return new EventId(
            HexFormat.fromHexDigitsToLong(text, 0, 16),
            HexFormat.fromHexDigitsToLong(text, 16, 32));
      }
      java.util.UUID parsed = java.util.UUID.fromString(text);
      if (text.length() == 36 && text.charAt(8) == '-' && text.charAt(23) == '-') {
        return new EventId(parsed.getMostSignificantBits(), parsed.getLeastSignificantBits());
      }
    } catch (IllegalArgumentException e) {
      // rejected below
    }
    throw Failures.invalid("an id must be a UUID, but got " + text);
  }

  public static UUID write(EventId id, boolean structured) {
    if (!structured) {
      return UUID.newBuilder().setString(text(id)).build();
    }
    return UUID.newBuilder()
        .setStructured(
            UUID.Structured.newBuilder()
                .setMostSignificantBits(id.high())
                .setLeastSignificantBits(id.low()))
        .build();
  }

  public static String text(EventId id) {
    return new java.util.UUID(id.high(), id.low()).toString();
  }
}
