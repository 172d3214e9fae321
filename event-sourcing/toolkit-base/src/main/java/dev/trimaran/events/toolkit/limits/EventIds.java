package dev.trimaran.events.toolkit.limits;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The IDs of the events that a command with an ID produces. The low 64 bits depend only on the
 * command's ID and the event's index, and identify the command. The high bits can also depend on a
 * stream, so that the events differ if one ID is used for commands on several streams.
 */
public final class EventIds {

  private static final long VERSION_BITS = 0xF000;

  private EventIds() {}

  /**
   * Derives an event's ID from the command's ID and the event's index, as a version 3 UUID (RFC
   * 9562).
   */
  public static UUID of(UUID command, int index) {
    ByteBuffer name = ByteBuffer.allocate(20);
    name.putLong(command.getMostSignificantBits()).putLong(command.getLeastSignificantBits());
    return UUID.nameUUIDFromBytes(name.putInt(index).array());
  }

  /** Returns the variant of a derived ID for a command whose first event is in this stream. */
  public static UUID inStream(UUID event, String stream) {
    long salt =
        UUID.nameUUIDFromBytes(stream.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    return new UUID(
        event.getMostSignificantBits() ^ (salt & ~VERSION_BITS), event.getLeastSignificantBits());
  }

  /** Returns whether a stored ID is a derived ID, or a variant of it. */
  public static boolean isSame(UUID stored, UUID derived) {
    return stored.getLeastSignificantBits() == derived.getLeastSignificantBits();
  }
}
