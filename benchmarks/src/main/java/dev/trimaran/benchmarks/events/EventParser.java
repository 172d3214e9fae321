package dev.trimaran.benchmarks.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.UUID;

/**
 * Incrementally decodes the events in a gRPC read response. The benchmark decodes the events to
 * keep the comparison fair, because PostgreSQL's JDBC driver also decodes its rows. A real
 * application would need the decoded events too.
 */
final class EventParser {

  /** A decoded event. */
  record Event(UUID id, String type, long revision, byte[] data) {}

  private static final int PREFIX = 5;
  private static final int EVENT = 1;
  private static final int NUMBER = 0;
  private static final int BYTES = 2;

  private byte[] bytes = new byte[64 << 10];
  private int position;
  private int end;
  private long events;
  private long dataBytes;
  private Event last = new Event(new UUID(0, 0), "", 0, new byte[0]);

  /** Resets the parser for a new response. */
  void begin() {
    position = 0;
    end = 0;
    events = 0;
    dataBytes = 0;
  }

  /** Returns the number of events in the response so far. */
  long events() {
    return events;
  }

  /** Returns the total size of the events' data in bytes. */
  long dataBytes() {
    return dataBytes;
  }

  Event last() {
    return last;
  }

  void add(ByteBuf piece) {
    int length = piece.readableBytes();
    if (bytes.length - end < length) {
      int remaining = end - position;
      byte[] larger =
          remaining + length > bytes.length ? new byte[2 * (remaining + length)] : bytes;
      System.arraycopy(bytes, position, larger, 0, remaining);
      bytes = larger;
      position = 0;
      end = remaining;
    }
    piece.getBytes(piece.readerIndex(), bytes, end, length);
    end += length;
    while (end - position >= PREFIX) {
      int message = position + PREFIX;
      int size = 0;
      for (int i = position + 1; i < message; i++) {
        size = size << 8 | bytes[i] & 0xff;
      }
      if (end - message < size) {
        return;
      }
      position = message;
      message(message + size);
      position = message + size;
    }
  }

  /** Parses a {@code ReadResp}, and ignores it unless it contains an event. */
  private void message(int to) {
    if (position < to && number() == (EVENT << 3 | BYTES)) {
      int read = end();
      if (position < read && number() == (EVENT << 3 | BYTES)) {
        last = recorded(end());
        events++;
        dataBytes += last.data.length;
      }
    }
  }

  private Event recorded(int to) {
    UUID id = last.id;
    String type = "";
    long revision = 0;
    byte[] data = {};
    while (position < to) {
      int tag = (int) number();
      if ((tag & 7) == NUMBER) {
        long value = number();
        revision = tag >>> 3 == 3 ? value : revision;
        continue;
      }
      int next = end();
      switch (tag >>> 3) {
        case 1 -> id = id();
        case 6 -> type = typeOr(type);
        case 8 -> data = Arrays.copyOfRange(bytes, position, next);
        default -> {}
      }
      position = next;
    }
    return new Event(id, type, revision, data);
  }

  /**
   * Parses a {@code UUID} message that holds two 64-bit numbers. The benchmark's read requests ask
   * for this form rather than a string.
   */
  private UUID id() {
    number();
    number();
    number();
    long high = number();
    number();
    return new UUID(high, number());
  }

  /**
   * Parses one entry of an event's metadata map. Returns the entry's value if its key is "type",
   * and returns {@code known} unchanged otherwise.
   */
  private String typeOr(String known) {
    number();
    int key = end();
    boolean isType = key - position == 4 && bytes[position] == 't' && bytes[position + 1] == 'y';
    position = key;
    number();
    int value = end();
    return isType ? new String(bytes, position, value - position, UTF_8) : known;
  }

  /** Reads a length prefix and returns the offset at which the field ends. */
  private int end() {
    int length = (int) number();
    return position + length;
  }

  private long number() {
    long value = 0;
    int shift = 0;
    byte next;
    do {
      next = bytes[position++];
      value |= (long) (next & 0x7f) << shift;
      shift += 7;
    } while (next < 0);
    return value;
  }
}
