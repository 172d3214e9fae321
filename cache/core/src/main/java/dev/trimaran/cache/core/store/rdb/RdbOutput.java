package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Writes a {@code DUMP} payload, which is a value serialized in Redis's RDB format. A payload
 * starts with the value type, continues with lengths, strings and doubles, and ends with a footer
 * that contains the format version and a checksum.
 */
public final class RdbOutput {

  /** The opcode that precedes the code of a function library. */
  public static final int LIBRARY = 0xF5;

  private static final int FOOTER_BYTES = 10;
  private static final long MAX_BYTES = Integer.MAX_VALUE - 16;
  private static final int SIX_BITS = 1 << 6;
  private static final int FOURTEEN_BITS = 1 << 14;

  private final LongConsumer beforeGrowth;
  private byte[] array = new byte[256];
  private int length;

  public RdbOutput() {
    this(_ -> {});
  }

  /** Creates an output that reports its total memory before each allocation. */
  public RdbOutput(LongConsumer beforeGrowth) {
    this.beforeGrowth = beforeGrowth;
  }

  public RdbOutput type(int type) {
    length = 0;
    writeByte(type);
    return this;
  }

  /**
   * Writes a length in 6, 14 or 32 bits. The top two bits of the first byte indicate which width is
   * used.
   */
  public RdbOutput length(int value) {
    if (value < SIX_BITS) {
      writeByte(value);
    } else if (value < FOURTEEN_BITS) {
      writeByte(0x40 | value >> 8);
      writeByte(value);
    } else {
      writeByte(0x80);
      for (int shift = 24; shift >= 0; shift -= 8) {
        writeByte(value >> shift);
      }
    }
    return this;
  }

  /** Writes an unsigned length of up to 64 bits. */
  public RdbOutput longLength(long value) {
    if (value >= 0 && value <= Integer.MAX_VALUE) {
      return length((int) value);
    }
    writeByte(0x81);
    return bigEndian(value);
  }

  /** Writes an eight-byte big-endian number. */
  public RdbOutput bigEndian(long value) {
    for (int shift = Long.SIZE - 8; shift >= 0; shift -= 8) {
      writeByte((int) (value >> shift));
    }
    return this;
  }

  /** Writes an eight-byte timestamp in milliseconds. */
  public RdbOutput time(long ms) {
    writeLittleEndian(ms);
    return this;
  }

  public RdbOutput string(byte[] bytes, int offset, int size) {
    length(size);
    reserve(size);
    System.arraycopy(bytes, offset, array, length, size);
    length += size;
    return this;
  }

  /** Writes the code of a function library. */
  public RdbOutput library(byte[] code) {
    writeByte(LIBRARY);
    return string(code, 0, code.length);
  }

  /** Writes bytes that are already encoded. */
  public RdbOutput raw(byte[] bytes, int size) {
    reserve(size);
    System.arraycopy(bytes, 0, array, length, size);
    length += size;
    return this;
  }

  public RdbOutput number(double value) {
    writeLittleEndian(Double.doubleToRawLongBits(value));
    return this;
  }

  /** Appends the footer of Redis 7.0 and returns the payload. */
  public byte[] finish() {
    return finish(RdbVersion.REDIS_7_0);
  }

  /** Appends a footer with the given {@link RdbVersion} and returns the payload. */
  public byte[] finish(int version) {
    View payload = finishInPlace(version);
    beforeGrowth.accept((long) array.length + length);
    return payload.copy();
  }

  /** Like {@link #finish(int)}, but the payload is valid only until the next value starts. */
  public View finishInPlace(int version) {
    writeByte(version);
    writeByte(version >> 8);
    writeLittleEndian(Crc64.of(array, 0, length));
    return new View().of(array, 0, length);
  }

  private void writeLittleEndian(long value) {
    for (int shift = 0; shift < Long.SIZE; shift += 8) {
      writeByte((int) (value >> shift));
    }
  }

  private void writeByte(int value) {
    reserve(1);
    array[length++] = (byte) value;
  }

  /** Makes room for more bytes, and reports enough memory for a temporary copy of them. */
  public void reserve(int extraBytes) {
    if (array.length - length < extraBytes) {
      long needed = (long) length + extraBytes + FOOTER_BYTES;
      if (needed > MAX_BYTES) {
        throw new CommandException("ERR the value is too large to serialize; read it in parts");
      }
      int capacity = (int) Math.clamp(array.length * 3L / 2, needed, MAX_BYTES);
      beforeGrowth.accept(capacity + needed);
      array = Arrays.copyOf(array, capacity);
    }
  }
}
