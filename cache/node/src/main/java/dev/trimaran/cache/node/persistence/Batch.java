package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Collects the requests of one frame (a checksummed block of a log or snapshot file) in a reusable
 * array. To add a whole request, call {@link #add}. To build a request one argument at a time, call
 * {@link #begin} and then {@link #argument} for each argument.
 */
final class Batch implements EntryRequests.Sink {

  private static final int INITIAL_BYTES = 16 * 1024;
  private static final int MAX_RETAINED_BYTES = 1024 * 1024;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  private byte[] array = new byte[INITIAL_BYTES];
  private int end = Layout.FRAME_HEADER_BYTES;

  /** The offset that {@link #rewind} returns to. */
  private int mark = Layout.FRAME_HEADER_BYTES;

  void mark() {
    mark = end;
  }

  /** Discards the requests added since {@link #mark}. */
  void rewind() {
    end = mark;
  }

  boolean isEmpty() {
    return end == Layout.FRAME_HEADER_BYTES;
  }

  /** Returns the current size of the frame in bytes, including its header. */
  int length() {
    return end;
  }

  void add(int database, Arguments request) {
    begin(database, request.count());
    for (int i = 0; i < request.count(); i++) {
      argument(request.array(), request.offset(i), request.length(i));
    }
  }

  /**
   * Adds a time entry. It states that the requests added after it were executed the given number of
   * milliseconds later than the preceding requests.
   */
  void advanceTime(int milliseconds) {
    begin(milliseconds, 0);
  }

  /** Starts a request with the given number of arguments. */
  @Override
  public void begin(int database, int arguments) {
    varint(database);
    varint(arguments);
  }

  @Override
  public void argument(byte[] bytes, int offset, int length) {
    varint(length);
    reserve(length);
    System.arraycopy(bytes, offset, array, end, length);
    end += length;
  }

  /**
   * Completes the frame and returns its bytes, which are valid until {@link #clear}.
   *
   * @param kind {@link Layout#REQUESTS} or {@link Layout#SEAL}
   * @param timeMs the time at which the first request was executed
   * @param synced the number of bytes of the file that are currently durable
   */
  ByteBuffer frame(int kind, long timeMs, long synced) {
    ByteBuffer header = ByteBuffer.wrap(array).order(ByteOrder.BIG_ENDIAN);
    header.putInt(0, Layout.FRAME_MAGIC);
    header.putInt(Layout.FRAME_LENGTH_OFFSET, end - Layout.FRAME_HEADER_BYTES);
    header.putInt(Layout.FRAME_KIND_OFFSET, kind);
    header.putLong(Layout.FRAME_TIME_OFFSET, timeMs);
    header.putLong(Layout.FRAME_SYNCED_OFFSET, synced);
    header.putInt(Layout.FRAME_CRC_OFFSET, Layout.frameCrc(array, 0, end));
    return header.limit(end);
  }

  void clear() {
    end = Layout.FRAME_HEADER_BYTES;
    mark = end;
    if (array.length > MAX_RETAINED_BYTES) {
      array = new byte[INITIAL_BYTES];
    }
  }

  private void varint(int value) {
    reserve(5);
    int rest = value;
    while ((rest & ~0x7f) != 0) {
      array[end++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[end++] = (byte) rest;
  }

  private void reserve(int more) {
    if (array.length - end < more) {
      long needed = (long) end + more;
      if (needed > MAX_BYTES) {
        throw new OutOfMemoryError("a burst of requests exceeds the maximum array size");
      }
      array = Arrays.copyOf(array, (int) Math.min(MAX_BYTES, Math.max(needed, 2L * array.length)));
    }
  }
}
