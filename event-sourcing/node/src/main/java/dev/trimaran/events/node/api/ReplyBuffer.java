package dev.trimaran.events.node.api;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.Checks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A buffer of response messages in wire format, each with its gRPC frame prefix. */
final class ReplyBuffer {

  private static final int INITIAL_BYTES = 1 << 10;

  /**
   * When the buffer is cleared, its array is replaced with a small one if it is this many times
   * larger than needed. This saves memory when there are thousands of subscribers, each with its
   * own buffer.
   */
  private static final int SHRINK_FACTOR = 8;

  /** An array larger than this is always replaced when the buffer is cleared. */
  private static final int MAX_RETAINED_BYTES = 256 << 10;

  private final PackMark mark;
  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;
  private int begin;

  /**
   * Creates an empty buffer.
   *
   * @param mark the marker to put at the start of the buffer, which lets the transport send all
   *     messages as one unit
   */
  ReplyBuffer(PackMark mark) {
    this.mark = mark;
    begin();
  }

  /** Returns the number of bytes in the buffer, including the marker. */
  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == begin;
  }

  /**
   * Returns the next messages to send. To get the messages after these, call this method again with
   * the result's {@link PackedMessages#to}.
   *
   * @param from the offset at which to start, initially 0
   */
  PackedMessages pack(int from) {
    if (mark.isEnabled()) {
      return new PackedMessages(bytes, from, size);
    }
    int length = ByteBuffer.wrap(bytes).getInt(from + 1);
    int message = from + PackedMessages.FRAME_PREFIX_BYTES;
    return new PackedMessages(bytes, message, message + length);
  }

  /** Drops all messages. */
  void clear() {
    if (bytes.length > MAX_RETAINED_BYTES
        || bytes.length > INITIAL_BYTES && bytes.length / SHRINK_FACTOR > size) {
      bytes = new byte[INITIAL_BYTES];
    }
    begin();
  }

  private void begin() {
    if (mark.isEnabled()) {
      ByteBuffer.wrap(bytes).putLong(mark.first()).putLong(mark.second());
      size = 2 * Long.BYTES;
    } else {
      size = 0;
    }
    begin = size;
  }

  void message(MessageLite message) {
    int length = message.getSerializedSize();
    begin(length);
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(bytes, size, length);
      message.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected failure while writing a message to an array", e);
    }
    size += length;
  }

  /** Starts a message. The caller must write exactly {@code length} bytes next. */
  void begin(int length) {
    Checks.that(length >= 0, "the message length must not overflow");
    reserve(Math.addExact(length, PackedMessages.FRAME_PREFIX_BYTES));
    bytes[size] = 0;
    ByteBuffer.wrap(bytes).putInt(size + 1, length);
    size += PackedMessages.FRAME_PREFIX_BYTES;
  }

  /**
   * Ensures capacity for {@code length} more bytes. The caller must count frame prefixes in {@code
   * length}.
   */
  void reserve(int length) {
    if (bytes.length - size < length) {
      int needed = Math.addExact(size, length);
      bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(2L * size, 1 << 30)));
    }
  }

  // ---- parts of a message

  void tag(int field, int wireType) {
    bytes[size++] = (byte) (field << 3 | wireType);
  }

  void varint(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  void raw(byte[] value) {
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
  }

  /** Returns the number of bytes that {@link #varint} writes for a value. */
  static int varintBytes(long value) {
    return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
  }
}
