package dev.trimaran.benchmarks.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.UUID;

/**
 * Incrementally decodes the events in a read response. The benchmark decodes them to keep the
 * comparison with PostgreSQL fair: the JDBC driver also decodes its rows, and a real reader needs
 * the decoded events.
 */
final class EventParser {

  /** A decoded event. */
  record Event(UUID id, String type, long revision, byte[] data) {}

  private static final int PREFIX = 5;
  private static final int EVENT = 1;
  private static final int NUMBER = 0;
  private static final int BYTES = 2;

  private byte[] bytes = new byte[64 << 10];
  private int at;
  private int end;
  private long events;
  private long dataBytes;
  private Event last = new Event(new UUID(0, 0), "", 0, new byte[0]);

  /** Resets the parser for a new response. */
  void begin() {
    at = 0;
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
      int left = end - at;
      byte[] larger = left + length > bytes.length ? new byte[2 * (left + length)] : bytes;
      System.arraycopy(bytes, at, larger, 0, left);
      bytes = larger;
      at = 0;
      end = left;
    }
    piece.getBytes(piece.readerIndex(), bytes, end, length);
    end += length;
    while (end - at >= PREFIX) {
      int message = at + PREFIX;
      int size = 0;
      for (int i = at + 1; i < message; i++) {
        size = size << 8 | bytes[i] & 0xff;
      }
      if (end - message < size) {
        return;
      }
      at = message;
      message(message + size);
      at = message + size;
    }
  }

  /** Parses a {@code ReadResp}, and ignores it unless it contains an event. */
  private void message(int to) {
    if (at < to && number() == (EVENT << 3 | BYTES)) {
      int read = end();
      if (at < read && number() == (EVENT << 3 | BYTES)) {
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
    while (at < to) {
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
        case 8 -> data = Arrays.copyOfRange(bytes, at, next);
        default -> {}
      }
      at = next;
    }
    return new Event(id, type, revision, data);
  }

  /** Parses a {@code UUID} in the structured form that the request asked for. */
  private UUID id() {
    number();
    number();
    number();
    long max = number();
    number();
    return new UUID(max, number());
  }

  /**
   * Parses a metadata entry. If the entry's key is {@code type}, returns the entry's value.
   * Otherwise, returns {@code known}.
   */
  private String typeOr(String known) {
    number();
    int key = end();
    boolean isType = key - at == 4 && bytes[at] == 't' && bytes[at + 1] == 'y';
    at = key;
    number();
    int value = end();
    return isType ? new String(bytes, at, value - at, UTF_8) : known;
  }

  /** Reads a length prefix and returns the offset at which the field ends. */
  private int end() {
    int length = (int) number();
    return at + length;
  }

  private long number() {
    long value = 0;
    int shift = 0;
    byte next;
    do {
      next = bytes[at++];
      value |= (long) (next & 0x7f) << shift;
      shift += 7;
    } while (next < 0);
    return value;
  }
}
