package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/**
 * A reusable {@link Encoder} for the messages of the cache cluster, which {@link WireReader} reads.
 * Its {@link #fixed} numbers and message lengths are little-endian.
 */
public final class Wire extends Encoder implements EntryRequests.Sink {

  private static final int FIRST_BYTES = 256;

  /** {@link #clear} never reuses a larger array, so its contents stay valid for other holders. */
  public static final int KEPT_BYTES = 1 << 20;

  /** The space for the numbers that follow a value, which would otherwise double a large array. */
  private static final int SLACK_BYTES = 128;

  /** A longer request is measured first, so that the array grows only once. */
  private static final int SMALL_REQUEST_BYTES = 4096;

  private static final int MAX_VARINT_BYTES = 5;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  public Wire() {
    super(FIRST_BYTES);
  }

  public byte[] array() {
    return bytes;
  }

  public int length() {
    return size;
  }

  /** Empties the buffer, and releases its array if that is large. */
  public Wire clear() {
    size = 0;
    if (bytes.length > KEPT_BYTES) {
      bytes = new byte[FIRST_BYTES];
    }
    return this;
  }

  /** Makes room for more bytes. A large array grows by half, or else by just what is needed. */
  public void makeRoom(long count) {
    long needed = size + count + SLACK_BYTES;
    if (needed > bytes.length) {
      long grown = size < KEPT_BYTES ? Math.min(2L * size, KEPT_BYTES) : size + size / 2L;
      bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_BYTES, Math.max(needed, grown)));
    }
  }

  /** Releases the array if the buffer is empty. */
  public void trim() {
    if (size == 0 && bytes.length > FIRST_BYTES) {
      bytes = new byte[FIRST_BYTES];
    }
  }

  public long heapBytes() {
    return HeapSizes.ofArray(bytes.length);
  }

  @Override
  public Wire flag(boolean is) {
    return number(is ? 1 : 0);
  }

  /** Writes a varint: seven bits in each byte, least significant first. */
  public Wire number(long value) {
    varint(value);
    return this;
  }

  public Wire fixed(long value) {
    i64(Long.reverseBytes(value));
    return this;
  }

  @Override
  public Wire raw(byte[] data, int offset, int count) {
    makeRoom(count);
    super.raw(data, offset, count);
    return this;
  }

  public Wire bytes(byte[] data, int offset, int count) {
    return number(count).raw(data, offset, count);
  }

  public Wire bytes(byte[] data) {
    return bytes(data, 0, data.length);
  }

  public Wire text(String text) {
    return bytes(text.getBytes(UTF_8));
  }

  public Wire request(int database, Arguments request) {
    if (request.span() > SMALL_REQUEST_BYTES) {
      long total = 0;
      for (int i = 0; i < request.count(); i++) {
        total += MAX_VARINT_BYTES + request.length(i);
      }
      makeRoom(total);
    }
    begin(database, request.count());
    for (int i = 0; i < request.count(); i++) {
      bytes(request.array(), request.offset(i), request.length(i));
    }
    return this;
  }

  @Override
  public void begin(int database, int arguments) {
    number(database).number(arguments);
  }

  @Override
  public void argument(byte[] data, int offset, int count) {
    bytes(data, offset, count);
  }

  /** Reserves a length prefix. Returns the position to pass to {@link #endMessage}. */
  public int beginMessage() {
    i32(0);
    return size;
  }

  public void endMessage(int begin) {
    LittleEndian.putInt(bytes, begin - Integer.BYTES, size - begin);
  }
}
