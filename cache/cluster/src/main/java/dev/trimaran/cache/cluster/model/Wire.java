package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.codec.Encoder;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;

/**
 * A reusable {@link Encoder} for the messages of the cache cluster, which {@link WireReader} reads.
 * Its {@link #fixed} numbers and message lengths are little-endian.
 */
public final class Wire extends Encoder implements EntryRequests.Sink {

  private static final int FIRST_BYTES = 256;
  private static final int KEPT_BYTES = 1 << 20;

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

  /** Removes bytes from the start of the buffer. */
  public void drop(int count) {
    if (count == size) {
      clear();
    } else if (count > 0) {
      size -= count;
      System.arraycopy(bytes, count, bytes, 0, size);
    }
  }
}
