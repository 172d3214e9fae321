package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Collects the requests of one frame (a checksummed block of a log or snapshot file) in reusable
 * chunks, so that a large frame is never copied as it grows. To add a whole request, call {@link
 * #add}. To build a request one argument at a time, call {@link #begin} and then {@link #argument}
 * for each argument.
 */
public final class Batch implements EntryRequests.Sink {

  private static final int INITIAL_BYTES = 16 * 1024;
  private static final int CHUNK_BYTES = 128 * 1024;
  private static final int MAX_RETAINED_CHUNKS = 4;
  private static final int MAX_VARINT_BYTES = 5;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  /** All chunks have {@link #CHUNK_BYTES}, except that the first starts smaller. */
  private final List<byte[]> chunks = new ArrayList<>(List.of(new byte[INITIAL_BYTES]));

  private int end = Layout.FRAME_HEADER_BYTES;

  /** The offset that {@link #rewind} returns to. */
  private int mark = Layout.FRAME_HEADER_BYTES;

  Batch() {}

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

  long heapBytes() {
    return (long) chunks.size() * CHUNK_BYTES;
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
    raw(bytes, offset, length);
  }

  /** Adds one argument that consists of a prefix and of whole requests, without another buffer. */
  void nestedArgument(Wire prefix, Consumer<EntryRequests.Sink> requests) {
    int at = end;
    raw(new byte[MAX_VARINT_BYTES], 0, MAX_VARINT_BYTES);
    raw(prefix.array(), 0, prefix.length());
    requests.accept(this);
    // The length was not known in advance, so it is padded to the longest encoding.
    int rest = end - at - MAX_VARINT_BYTES;
    for (int i = 1; i < MAX_VARINT_BYTES; i++) {
      put(at++, rest | 0x80);
      rest >>>= 7;
    }
    put(at, rest);
  }

  private void raw(byte[] bytes, int offset, int length) {
    Checks.that(length <= MAX_BYTES - end, "a frame must fit into an array when it is read");
    for (int copied = 0; copied < length; ) {
      byte[] chunk = chunkAt(end);
      int count = Math.min(length - copied, chunk.length - end % CHUNK_BYTES);
      System.arraycopy(bytes, offset + copied, chunk, end % CHUNK_BYTES, count);
      copied += count;
      end += count;
    }
  }

  /**
   * Completes the frame and returns its bytes, which are valid until {@link #clear}.
   *
   * @param kind {@link Layout#REQUESTS} or {@link Layout#SEAL}
   * @param timeMs the time at which the first request was executed
   * @param synced the number of bytes of the file that are currently durable
   */
  List<ByteBuffer> frame(int kind, long timeMs, long synced) {
    ByteBuffer header = ByteBuffer.wrap(chunks.getFirst()).order(ByteOrder.BIG_ENDIAN);
    header.putInt(0, Layout.FRAME_MAGIC);
    header.putInt(Layout.FRAME_LENGTH_OFFSET, end - Layout.FRAME_HEADER_BYTES);
    header.putInt(Layout.FRAME_KIND_OFFSET, kind);
    header.putLong(Layout.FRAME_TIME_OFFSET, timeMs);
    header.putLong(Layout.FRAME_SYNCED_OFFSET, synced);
    List<ByteBuffer> parts = new ArrayList<>();
    CRC32C crc = Layout.beginFrameCrc(chunks.getFirst(), 0);
    for (int i = 0; i < Math.ceilDiv(end, CHUNK_BYTES); i++) {
      int length = Math.min(CHUNK_BYTES, end - i * CHUNK_BYTES);
      int from = i == 0 ? Layout.FRAME_HEADER_BYTES : 0;
      crc.update(chunks.get(i), from, length - from);
      parts.add(ByteBuffer.wrap(chunks.get(i), 0, length));
    }
    header.putInt(Layout.FRAME_CRC_OFFSET, (int) crc.getValue());
    return parts;
  }

  /** Writes the result of {@link #frame}, which can be written again after a failure. */
  static void write(List<ByteBuffer> frame, DiskFile file, long position, Completion done) {
    CombinedCompletion all = new CombinedCompletion(done);
    long at = position;
    for (int i = 0; i < frame.size(); i++) {
      file.write(
          at, frame.get(i).duplicate(), i == frame.size() - 1 ? all::onLastPart : all::onPart);
      at += frame.get(i).remaining();
    }
  }

  void clear() {
    end = Layout.FRAME_HEADER_BYTES;
    mark = end;
    while (chunks.size() > MAX_RETAINED_CHUNKS) {
      chunks.removeLast();
    }
  }

  private void varint(int value) {
    int rest = value;
    while ((rest & ~0x7f) != 0) {
      put(end++, rest | 0x80);
      rest >>>= 7;
    }
    put(end++, rest);
  }

  private void put(int position, int value) {
    chunkAt(position)[position % CHUNK_BYTES] = (byte) value;
  }

  /** Returns the chunk that contains a position, which is at most {@link #end}. */
  private byte[] chunkAt(int position) {
    int index = position / CHUNK_BYTES;
    if (index == chunks.size()) {
      chunks.add(new byte[CHUNK_BYTES]);
    } else if (position == INITIAL_BYTES && chunks.getFirst().length == INITIAL_BYTES) {
      chunks.set(0, Arrays.copyOf(chunks.getFirst(), CHUNK_BYTES));
    }
    return chunks.get(index);
  }
}
