package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.TextSizes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the events of an encoded command, which need not be in memory as a whole. The
 * cursor knows the size of an event before it copies any part of it.
 *
 * @param <X> the exception thrown when a read fails
 */
public final class EventCursor<X extends Exception> {

  /** Provides the bytes of a command. */
  public interface Source<X extends Exception> {

    /**
     * Returns one or more bytes in a heap buffer, starting at an offset. They are valid until the
     * next call.
     */
    ByteBuffer from(int offset) throws X;
  }

  /**
   * A point between two events, at which another cursor over the same bytes can continue.
   *
   * @param number the number of the next event
   * @param events how many events remain in the current write
   * @param writes how many writes follow the current write
   */
  public record Mark(int number, int offset, int streamOffset, int events, int writes) {}

  /** The objects of an event in a page, without the content of its strings and arrays. */
  private static final int EVENT_OVERHEAD_BYTES = 200;

  private static final int ID_BYTES = 16;

  private final Source<X> source;
  private final int size;
  private final int kind;

  /**
   * Holds the byte at each offset from {@link #windowStart} to {@link #windowEnd}, exclusive, at
   * the index {@code offset + windowShift}. A buffer would cost several calls for each byte.
   */
  private byte[] window = EventBytes.EMPTY;

  private int windowStart;
  private int windowEnd;
  private int windowShift;

  /** The offset of the next byte to parse. */
  private int offset;

  private int writes;
  private int events;
  private int nextNumber;
  private int streamOffset;
  private int streamBytes;

  /** The name at {@link #streamOffset}, once it has been decoded. */
  private @Nullable String stream;

  /** The type of the last decoded event, which the next event often shares. */
  private String type = "";

  // The current event. Invariant: start <= payloadStart <= end.
  private long created;
  private int flags;
  private int tags;
  private int start;
  private int payloadStart;
  private int dataBytes;
  private int metadataBytes;
  private int end;

  /** Creates a cursor before the first event of a command that has {@code size} bytes. */
  public EventCursor(Source<X> source, int size) throws X, DecodeException {
    this.source = source;
    this.size = size;
    kind = CommandCodec.kind(u8(), u8());
    created = i64();
    writes = kind == CommandCodec.TOMBSTONE ? 1 : count();
    end = offset;
  }

  public static <X extends Exception> EventCursor<X> over(ByteBuffer command)
      throws X, DecodeException {
    return new EventCursor<X>(
        at -> command.slice(command.position() + at, command.remaining() - at),
        command.remaining());
  }

  /** Moves to the next event. Returns false if there is none. */
  public boolean next() throws X, DecodeException {
    offset = end;
    while (events == 0) {
      if (writes == 0) {
        return false;
      }
      nextWrite();
    }
    events--;
    nextNumber++;
    start = offset;
    if (isTombstone()) {
      skip(ID_BYTES);
      payloadStart = offset;
      dataBytes = CommandCodec.TOMBSTONE_DATA_BYTES;
    } else {
      flags = u8();
      skip(ID_BYTES);
      skipArray();
      tags = (flags & EventBytes.TAGS) == 0 ? 0 : count();
      for (int i = 0; i < tags; i++) {
        skipArray();
      }
      payloadStart = offset;
      dataBytes = skipArray();
      metadataBytes = skipArray();
    }
    end = offset;
    return true;
  }

  /** An import has a stream name for each event, so each of its events counts as a write. */
  private void nextWrite() throws X, DecodeException {
    writes--;
    enterStream();
    if (kind == CommandCodec.IMPORT) {
      varint();
      created = i64();
    } else if (varint() == CommandCodec.EXACTLY) {
      varint();
    }
    events = kind == CommandCodec.APPEND ? count() : 1;
  }

  private void enterStream() throws X, DecodeException {
    stream = null;
    streamOffset = offset;
    streamBytes = skipArray();
  }

  /** Returns the number of the event that {@link #next} moves to. */
  public int nextNumber() {
    return nextNumber;
  }

  /** Returns the point after the current event. */
  public Mark mark() {
    return new Mark(nextNumber, end, streamOffset, events, writes);
  }

  public void continueAt(Mark mark) throws X, DecodeException {
    offset = mark.streamOffset;
    enterStream();
    nextNumber = mark.number;
    end = mark.offset;
    events = mark.events;
    writes = mark.writes;
  }

  public int dataBytes() {
    return dataBytes;
  }

  public int metadataBytes() {
    return metadataBytes;
  }

  /** Returns an upper bound for what {@link #read} allocates besides the data and the metadata. */
  public long overheadBytes() {
    long name = stream == null ? TextSizes.STRING_BYTES + 2L * streamBytes : 0;
    return EVENT_OVERHEAD_BYTES
        + name
        + (1L + tags) * TextSizes.STRING_BYTES
        + 2L * (payloadStart - start - ID_BYTES);
  }

  /**
   * Decodes the current event, with at most the first {@code maxBytes} of its data and of its
   * metadata.
   */
  public StoredEvent read(int maxBytes) throws X, DecodeException {
    String name = stream();
    offset = isTombstone() ? start : start + 1;
    var id = new EventId(i64(), i64());
    if (isTombstone()) {
      return new StoredEvent(name, created, CommandCodec.tombstoneEvent(id), false);
    }
    readType();
    List<String> tagNames = (flags & EventBytes.TAGS) == 0 ? List.of() : tagNames();
    var event =
        new ProposedEvent(
            id, type, EventBytes.contentType(flags), array(maxBytes), array(maxBytes), tagNames);
    return new StoredEvent(name, created, event, isScavenged());
  }

  /** Tests the current event without copying its data. A scavenged event is never selected. */
  public boolean isSelected(EventSelector selector, long position) throws X, DecodeException {
    if (isScavenged()) {
      return false;
    }
    if (isTombstone()) {
      return selector.selects(position, stream(), read(0).event().type());
    }
    offset = start + 1 + ID_BYTES;
    readType();
    return selector.selects(position, stream(), type);
  }

  private void readType() throws X, DecodeException {
    int typeOffset = offset;
    int length = count();
    if (length == type.length() && isNext(type)) {
      offset += length;
    } else {
      offset = typeOffset;
      type = string();
    }
  }

  /** Returns whether the text is ASCII and the window continues with it. */
  private boolean isNext(String text) throws X, DecodeException {
    int at = load();
    if (windowEnd - offset < text.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (window[at + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private List<String> tagNames() throws X, DecodeException {
    String[] names = new String[count()];
    for (int i = 0; i < names.length; i++) {
      names[i] = string();
    }
    return List.of(names);
  }

  String stream() throws X, DecodeException {
    if (stream == null) {
      offset = streamOffset;
      stream = string();
    }
    return stream;
  }

  byte[] data() throws X, DecodeException {
    offset = payloadStart;
    return array(dataBytes);
  }

  long created() {
    return created;
  }

  boolean isTombstone() {
    return kind == CommandCodec.TOMBSTONE;
  }

  boolean isScavenged() {
    return (flags & EventBytes.SCAVENGED) != 0;
  }

  int start() {
    return start;
  }

  int payloadStart() {
    return payloadStart;
  }

  int end() {
    return end;
  }

  // ---- bytes

  /** Makes the window contain the next byte, and returns its index there. */
  private int load() throws X, DecodeException {
    if (offset < windowStart || offset >= windowEnd) {
      moveWindow();
    }
    return offset + windowShift;
  }

  private void moveWindow() throws X, DecodeException {
    require(1);
    ByteBuffer bytes = source.from(offset);
    window = bytes.array();
    windowStart = offset;
    windowEnd = offset + bytes.remaining();
    windowShift = bytes.arrayOffset() + bytes.position() - offset;
  }

  private void require(long bytes) throws DecodeException {
    if (bytes < 0 || bytes > size - offset) {
      throw new DecodeException("the command is too short", offset);
    }
  }

  private int u8() throws X, DecodeException {
    int at = load();
    offset++;
    return window[at] & 0xff;
  }

  private long i64() throws X, DecodeException {
    int at = load();
    if (windowEnd - offset >= Long.BYTES) {
      offset += Long.BYTES;
      return ByteBuffer.wrap(window).getLong(at);
    }
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = value << 8 | u8();
    }
    return value;
  }

  private long varint() throws X, DecodeException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int next = u8();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new DecodeException("varint is longer than 64 bits", offset);
  }

  private int count() throws X, DecodeException {
    long count = varint();
    require(count);
    return (int) count;
  }

  private void skip(int bytes) throws DecodeException {
    require(bytes);
    offset += bytes;
  }

  private int skipArray() throws X, DecodeException {
    int length = count();
    offset += length;
    return length;
  }

  private String string() throws X, DecodeException {
    return new String(array(Integer.MAX_VALUE), StandardCharsets.UTF_8);
  }

  private byte[] array(int maxBytes) throws X, DecodeException {
    int length = count();
    int after = offset + length;
    byte[] array = length == 0 ? EventBytes.EMPTY : new byte[Math.min(length, maxBytes)];
    int filled = 0;
    while (filled < array.length) {
      int at = load();
      int count = Math.min(array.length - filled, windowEnd - offset);
      System.arraycopy(window, at, array, filled, count);
      filled += count;
      offset += count;
    }
    offset = after;
    return array;
  }
}
