package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads individual events from an encoded command, copying only the requested events. Events are
 * numbered from 0 in the order in which they appear in the command.
 */
public final class CommandEvents {

  private CommandEvents() {}

  /**
   * Reads consecutive events from a command.
   *
   * @param first the number of the first event to read
   * @param count the number of events to read; fewer are returned if the command ends first
   */
  public static List<StoredEvent> read(ByteBuffer command, int first, int count)
      throws DecodeException {
    EventCursor<RuntimeException> cursor = EventCursor.over(command);
    List<StoredEvent> events = new ArrayList<>();
    while (events.size() < count && cursor.next()) {
      if (cursor.nextNumber() > first) {
        events.add(cursor.read(Integer.MAX_VALUE));
      }
    }
    return events;
  }
}
