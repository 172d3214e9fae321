package dev.trimaran.events.node.api.reply;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Varints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A buffer of response messages in wire format, each with its gRPC frame prefix. */
public final class ReplyBuffer {

  private static final int INITIAL_BYTES = 1 << 10;

  /** Data or metadata of this size is referenced instead of copied. */
  private static final int MIN_INSERT_BYTES = 64 << 10;

  /** The largest array that an idle subscriber keeps. */
  private static final int MAX_IDLE_BYTES = 2 << 10;

  /** An array larger than this is always replaced when the buffer is cleared. */
  private static final int MAX_RETAINED_BYTES = 256 << 10;

  private final PackMark mark;
  private byte[] bytes = new byte[INITIAL_BYTES];
  private int size;
  private int begin;

  /** The large arrays of the last message. No message may be added after such a message. */
  private final List<PackedMessages.Insert> inserts = new ArrayList<>();

  private int lastMessage;

  /**
   * Creates an empty buffer.
   *
   * @param mark the marker to put at the start of the buffer, which lets the transport send all
   *     messages as one unit
   */
  public ReplyBuffer(PackMark mark) {
    this.mark = mark;
    begin();
  }

  /** Returns the number of bytes in the buffer, including the marker. */
  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == begin;
  }

  /**
   * Returns the next messages to send. To get the messages after these, call this method again with
   * the result's {@link PackedMessages#to}.
   *
   * @param from the offset at which to start, initially 0
   */
  public PackedMessages pack(int from) {
    if (mark.isEnabled()) {
      return new PackedMessages(bytes, from, size, inserts);
    }
    int length = ByteBuffer.wrap(bytes).getInt(from + 1);
    int message = from + PackedMessages.FRAME_PREFIX_BYTES;
    return from == lastMessage
        ? new PackedMessages(bytes, message, size, inserts)
        : new PackedMessages(bytes, message, message + length, List.of());
  }

  /** Drops all messages. */
  public void clear() {
    clear(MAX_RETAINED_BYTES);
  }

  /** Drops all messages, and shrinks the array. */
  public void trim() {
    clear(MAX_IDLE_BYTES);
  }

  public int capacity() {
    return bytes.length;
  }

  /** Returns whether the buffer must be sent before another message is added. */
  public boolean hasInserts() {
    return !inserts.isEmpty();
  }

  private void clear(int maxBytes) {
    inserts.clear();
    if (bytes.length > maxBytes) {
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

  public void message(MessageLite message) {
    int length = message.getSerializedSize();
    begin(length, 0);
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(bytes, size, length);
      message.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected failure while writing a message to an array", e);
    }
    size += length;
  }

  /**
   * Starts a message. The caller must write exactly {@code length} bytes next.
   *
   * @param insertedBytes the sum of {@link #insertedBytes} for the message's payloads
   */
  public void begin(int length, int insertedBytes) {
    Checks.that(inserts.isEmpty(), "a message with a large payload must be sent at once");
    lastMessage = size;
    Checks.that(length >= 0, "the message length must not overflow");
    reserve(Math.addExact(length - insertedBytes, PackedMessages.FRAME_PREFIX_BYTES));
    bytes[size] = 0;
    ByteBuffer.wrap(bytes).putInt(size + 1, length);
    size += PackedMessages.FRAME_PREFIX_BYTES;
  }

  /**
   * Ensures capacity for {@code length} more bytes. The caller must count frame prefixes in {@code
   * length}.
   */
  public void reserve(int length) {
    if (bytes.length - size < length) {
      int needed = Math.addExact(size, length);
      bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(2L * size, 1 << 30)));
    }
  }

  // ---- parts of a message

  public void tag(int field, int wireType) {
    bytes[size++] = (byte) (field << 3 | wireType);
  }

  public void varint(long value) {
    size = Varints.write(bytes, size, value);
  }

  public static int insertedBytes(byte[] payload) {
    return payload.length < MIN_INSERT_BYTES ? 0 : payload.length;
  }

  public void payload(byte[] value) {
    if (insertedBytes(value) == 0) {
      raw(value);
    } else {
      inserts.add(new PackedMessages.Insert(size, value));
    }
  }

  public void raw(byte[] value) {
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
  }

  /** Returns the number of bytes that {@link #varint} writes for a value. */
}
