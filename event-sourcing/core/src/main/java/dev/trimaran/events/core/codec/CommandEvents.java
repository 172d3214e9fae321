package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.events.core.model.EventId;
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
    var in = new Decoder(command);
    int kind = CommandCodec.kind(in);
    long created = in.i64();
    if (kind == CommandCodec.IMPORT) {
      return ImportBytes.read(in, first, count, true);
    }
    List<StoredEvent> events = new ArrayList<>(Math.min(count, 16));
    if (kind == CommandCodec.TOMBSTONE) {
      String stream = in.string();
      CommandCodec.expected(in);
      var event = CommandCodec.tombstoneEvent(new EventId(in.i64(), in.i64()));
      if (first == 0 && count > 0) {
        events.add(new StoredEvent(stream, created, event, false));
      }
      return events;
    }
    int number = 0;
    for (int writes = in.count(3); writes > 0 && events.size() < count; writes--) {
      String stream = in.string();
      CommandCodec.expected(in);
      for (int remaining = in.count(EventBytes.MIN_BYTES);
          remaining > 0 && events.size() < count;
          remaining--) {
        if (number++ < first) {
          EventBytes.skip(in);
        } else {
          events.add(EventBytes.decode(in, stream, created, true));
        }
      }
    }
    return events;
  }
}
