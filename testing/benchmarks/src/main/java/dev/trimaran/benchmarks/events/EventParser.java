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

  private static final int PREFIX_BYTES = 5;
  private static final int EVENT_FIELD = 1;
  private static final int WIRE_TYPE_VARINT = 0;
  private static final int WIRE_TYPE_BYTES = 2;

  private byte[] bytes = {};
  private int position;
  private int end;
  private long events;
  private long dataBytes;
  private Event last = new Event(new UUID(0, 0), "", 0, new byte[0]);

  /** Resets the parser for a new response. */
  void reset() {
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

  void add(ByteBuf chunk) {
    int length = chunk.readableBytes();
    if (bytes.length - end < length) {
      int remaining = end - position;
      byte[] larger =
          remaining + length > bytes.length ? new byte[2 * (remaining + length)] : bytes;
      System.arraycopy(bytes, position, larger, 0, remaining);
      bytes = larger;
      position = 0;
      end = remaining;
    }
    chunk.getBytes(chunk.readerIndex(), bytes, end, length);
    end += length;
    while (end - position >= PREFIX_BYTES) {
      int message = position + PREFIX_BYTES;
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

  /** Parses one whole message without its prefix. */
  void parse(byte[] message) {
    bytes = message;
    position = 0;
    message(message.length);
  }

  /** Parses a {@code ReadResp}, and ignores it unless it contains an event. */
  private void message(int to) {
    if (position < to && readVarint() == (EVENT_FIELD << 3 | WIRE_TYPE_BYTES)) {
      int read = end();
      if (position < read && readVarint() == (EVENT_FIELD << 3 | WIRE_TYPE_BYTES)) {
        last = readRecordedEvent(end());
        events++;
        dataBytes += last.data.length;
      }
    }
  }

  private Event readRecordedEvent(int to) {
    UUID id = last.id;
    String type = "";
    long revision = 0;
    byte[] data = {};
    while (position < to) {
      int tag = (int) readVarint();
      if ((tag & 7) == WIRE_TYPE_VARINT) {
        long value = readVarint();
        revision = tag >>> 3 == 3 ? value : revision;
        continue;
      }
      int next = end();
      switch (tag >>> 3) {
        case 1 -> id = id();
        case 6 -> type = readTypeOr(type);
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
    readVarint();
    readVarint();
    readVarint();
    long high = readVarint();
    readVarint();
    return new UUID(high, readVarint());
  }

  /**
   * Parses one entry of an event's metadata map. Returns the entry's value if its key is "type",
   * and returns {@code fallback} unchanged otherwise.
   */
  private String readTypeOr(String fallback) {
    readVarint();
    int key = end();
    boolean isType = key - position == 4 && bytes[position] == 't' && bytes[position + 1] == 'y';
    position = key;
    readVarint();
    int value = end();
    return isType ? new String(bytes, position, value - position, UTF_8) : fallback;
  }

  /** Reads a length prefix and returns the offset at which the field ends. */
  private int end() {
    int length = (int) readVarint();
    return position + length;
  }

  private long readVarint() {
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
