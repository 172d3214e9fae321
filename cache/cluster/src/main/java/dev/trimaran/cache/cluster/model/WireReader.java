package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;

/** Reads what a {@link Wire} has written. Peers are authenticated, so malformed input is a bug. */
public final class WireReader {

  private final byte[] array;
  private final int begin;
  private final int end;
  private int at;

  public WireReader(byte[] array, int offset, int length) {
    this.array = array;
    begin = offset;
    end = offset + length;
    at = offset;
  }

  public WireReader(byte[] array) {
    this(array, 0, array.length);
  }

  public byte[] array() {
    return array;
  }

  /** Returns the offset of the whole message, including the bytes already read. */
  public int offset() {
    return begin;
  }

  /** Returns the length of the whole message, including the bytes already read. */
  public int length() {
    return end - begin;
  }

  public boolean hasMore() {
    return at < end;
  }

  public boolean flag() {
    return number() != 0;
  }

  public long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = array[skip(1)];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  public int small() {
    return Math.toIntExact(number());
  }

  public long fixed() {
    return LittleEndian.getLong(array, skip(Long.BYTES));
  }

  public View view(View into) {
    int size = small();
    return into.of(array, skip(size), size);
  }

  public byte[] bytes() {
    return view(new View()).copy();
  }

  public String text() {
    return new String(bytes(), UTF_8);
  }

  /** Consumes and returns the unread bytes. */
  public View rest() {
    int size = end - at;
    return new View().of(array, skip(size), size);
  }

  /** Returns a reader of the unread bytes. */
  public WireReader remainder() {
    int size = end - at;
    return new WireReader(array, skip(size), size);
  }

  /** Reads a request without copying its arguments, and returns its database number. */
  public int request(Arguments into) {
    int database = small();
    into.begin(array);
    for (int left = small(); left > 0; left--) {
      int size = small();
      into.add(skip(size), size);
    }
    return database;
  }

  private int skip(int size) {
    Checks.that(size >= 0 && size <= end - at, "the message must not be truncated", size, end - at);
    at += size;
    return at - size;
  }
}
