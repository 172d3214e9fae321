package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Reads a {@code DUMP} payload, which is a value serialized in Redis's RDB format. Malformed input
 * causes a {@link BadPayloadException}.
 */
public final class RdbInput {

  private static final int FOOTER_BYTES = 10;
  private static final int ENCODED_8_BITS = 0;
  private static final int ENCODED_16_BITS = 1;
  private static final int ENCODED_32_BITS = 2;
  private static final int ENCODED_LZF = 3;

  private final byte[] array;
  private final int end;
  private int at;
  private LongConsumer beforeString = _ -> {};

  /**
   * Creates a reader for the payload in the given range. The reader stops before the footer, the
   * last ten bytes, which hold the format version and the checksum.
   */
  public RdbInput(byte[] array, int offset, int length) {
    this.array = array;
    at = offset;
    end = offset + length - FOOTER_BYTES;
  }

  /** Sets a check that receives the length of each string before it is allocated. */
  public RdbInput beforeString(LongConsumer check) {
    beforeString = check;
    return this;
  }

  /** Returns whether the footer has the correct checksum. */
  public static boolean hasValidFooter(byte[] array, int offset, int length) {
    if (length < FOOTER_BYTES) {
      return false;
    }
    int footer = offset + length - FOOTER_BYTES;
    return Crc64.of(array, offset, length - 8) == littleEndian(array, footer + 2, 8);
  }

  /** Returns the {@link RdbVersion} in the footer. */
  public int version() {
    return (int) littleEndian(array, end, 2);
  }

  /** Reads the value's type. The cache cannot protect a key from eviction, and skips that mark. */
  public int type() {
    int code = readByte();
    boolean isMark = code == RdbType.NO_EVICTION && RdbVersion.isAfterRedis88(version());
    return isMark ? readByte() : code;
  }

  /** Returns whether the whole payload has been read. */
  public boolean atEnd() {
    return at == end;
  }

  /** Reads a length: a number of elements or bytes. */
  public int length() {
    int first = readByte();
    switch (first >> 6) {
      case 0:
        return first;
      case 1:
        return (first & 0x3F) << 8 | readByte();
      default:
        check(first == 0x80, "length");
        int value = 0;
        for (int i = 0; i < 4; i++) {
          value = value << 8 | readByte();
        }
        check(value >= 0, "length");
        return value;
    }
  }

  /** Reads an unsigned length of up to 64 bits. */
  public long longLength() {
    check(at < end, "length");
    int first = array[at] & 0xFF;
    if (first != 0x80 && first != 0x81) {
      return length();
    }
    at++;
    return first == 0x80 ? Long.reverseBytes(readFixed(4)) >>> Integer.SIZE : bigEndian();
  }

  /** Reads an eight-byte big-endian number. */
  public long bigEndian() {
    return Long.reverseBytes(readFixed(8));
  }

  /** Reads an eight-byte timestamp. */
  public long time() {
    return readFixed(8);
  }

  /** Like {@link #string()}, but points the view into the payload if the string is not encoded. */
  public View string(View into) {
    check(at < end, "string");
    if ((array[at] & 0xC0) == 0xC0) {
      return into.of(string());
    }
    int size = length();
    return into.of(array, skip(size), size);
  }

  /** Reads a string in any of its encodings. */
  public byte[] string() {
    check(at < end, "string");
    if ((array[at] & 0xC0) != 0xC0) {
      return take(length());
    }
    beforeString.accept(0); // An integer is short, but a payload can have many of them.
    switch (readByte() & 0x3F) {
      case ENCODED_8_BITS:
        return digits((byte) readByte());
      case ENCODED_16_BITS:
        return digits((short) readFixed(2));
      case ENCODED_32_BITS:
        return digits((int) readFixed(4));
      case ENCODED_LZF:
        int compressed = length();
        int size = length();
        check(compressed <= end - at && size <= 512 << 20, "compressed string");
        check(Lzf.isPlausible(compressed, size), "compressed string");
        beforeString.accept(size);
        byte[] out = Lzf.decompress(array, at, compressed, size);
        at += compressed;
        return out;
      default:
        throw new BadPayloadException("string");
    }
  }

  /** Reads an eight-byte double. */
  public double number() {
    return Double.longBitsToDouble(readFixed(8));
  }

  /**
   * Reads a double stored as text after a one-byte length. The special length values 253, 254 and
   * 255 stand for NaN, positive infinity and negative infinity, respectively.
   */
  public double numberText() {
    int size = readByte();
    switch (size) {
      case 253:
        return Double.NaN;
      case 254:
        return Double.POSITIVE_INFINITY;
      case 255:
        return Double.NEGATIVE_INFINITY;
      default:
        try {
          return Double.parseDouble(new String(take(size), StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
          throw new BadPayloadException("score");
        }
    }
  }

  private byte[] take(int size) {
    int start = skip(size);
    return Arrays.copyOfRange(array, start, start + size);
  }

  /** Moves past the bytes of a string, and returns their offset. */
  private int skip(int size) {
    check(size <= end - at, "string");
    beforeString.accept(size);
    at += size;
    return at - size;
  }

  private long readFixed(int bytes) {
    check(bytes <= end - at, "number");
    long value = littleEndian(array, at, bytes);
    at += bytes;
    return value;
  }

  private int readByte() {
    check(at < end, "end");
    return array[at++] & 0xFF;
  }

  static byte[] digits(long value) {
    return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
  }

  static long littleEndian(byte[] array, int offset, int bytes) {
    long value = 0;
    for (int i = bytes - 1; i >= 0; i--) {
      value = value << 8 | array[offset + i] & 0xFF;
    }
    return value;
  }

  private static void check(boolean condition, String description) {
    if (!condition) {
      throw new BadPayloadException(description);
    }
  }
}
