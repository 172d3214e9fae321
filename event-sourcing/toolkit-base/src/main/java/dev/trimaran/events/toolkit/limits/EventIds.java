package dev.trimaran.events.toolkit.limits;

import java.nio.ByteBuffer;
import java.util.UUID;

/** The IDs of the events that a command with an ID produces. */
public final class EventIds {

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
}
