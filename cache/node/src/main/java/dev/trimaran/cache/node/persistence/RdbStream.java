package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.Lzf;
import dev.trimaran.cache.core.store.rdb.RdbType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads a Redis RDB file. It does not decode values. It only finds where each value ends and
 * captures its bytes, which {@code RESTORE} then deserializes.
 */
final class RdbStream {

  static final int DATABASE = 0xFE;
  static final int IDLE = 0xF8;
  static final int FREQUENCY = 0xF9;
  static final int EXPIRE_TIME_MS = 0xFC;
  static final int EXPIRE_TIME_S = 0xFD;
  static final int END = 0xFF;
  static final int FUNCTION = 0xF5;

  private static final int SLOT = 0xF4;

  private static final int MODULE = 0xF7;
  private static final int INFORMATION = 0xFA;
  private static final int SIZES = 0xFB;

  /** The type code of a module value, which the cache does not support. */
  private static final int MODULE_VALUE = 7;

  /** The type code of a listpack-encoded hash with field TTLs, which the cache does not support. */
  private static final int HASH_LISTPACK_WITH_TTL = 25;

  private static final int WINDOW_BYTES = 1 << 20;
  private static final int MAX_BYTES = 512 << 20;

  private final DiskFile file;
  private final String fullName;
  private final byte[] window = new byte[WINDOW_BYTES];
  private int at;
  private int end;
  private long position;
  private long checksum;
  private byte[] record = new byte[1024];
  private int recorded = -1;

  RdbStream(DiskFile file, String fullName) {
    this.fullName = fullName;
    this.file = file;
  }

  /** Starts capturing the bytes that are read, which {@link #recorded} returns. */
  void record() {
    recorded = 0;
  }

  int recordedLength() {
    return recorded;
  }

  byte[] recorded() {
    return record;
  }

  int readByte() throws IOException {
    if (at == end) {
      fill();
    }
    byte next = window[at++];
    if (recorded >= 0) {
      reserve(1);
      record[recorded++] = next;
    }
    return next & 0xFF;
  }

  private void fill() throws IOException {
    checksum = Crc64.update(checksum, window, 0, end);
    position += end;
    at = 0;
    end = file.read(position, ByteBuffer.wrap(window));
    if (end <= 0) {
      throw damaged("unexpected end of file");
    }
  }

  private void reserve(int more) {
    if (record.length - recorded < more) {
      record =
          Arrays.copyOf(record, (int) Math.min(Integer.MAX_VALUE - 8, 2L * record.length + more));
    }
  }

  void skip(long bytes) throws IOException {
    take(bytes, null);
  }

  private void take(long bytes, byte @Nullable [] into) throws IOException {
    long remaining = bytes;
    int to = 0;
    while (remaining > 0) {
      if (at == end) {
        fill();
      }
      int piece = (int) Math.min(remaining, end - at);
      if (into != null) {
        System.arraycopy(window, at, into, to, piece);
        to += piece;
      }
      if (recorded >= 0) {
        reserve(piece);
        System.arraycopy(window, at, record, recorded, piece);
        recorded += piece;
      }
      at += piece;
      remaining -= piece;
    }
  }

  /** Reads a little-endian number. */
  long readLittleEndian(int bytes) throws IOException {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (long) readByte() << 8 * i;
    }
    return value;
  }

  long length() throws IOException {
    return length(readByte());
  }

  private long length(int first) throws IOException {
    return switch (first >> 6) {
      case 0 -> first;
      case 1 -> (first & 0x3F) << 8 | readByte();
      default -> {
        if (first != 0x80 && first != 0x81) {
          throw damaged("invalid length encoding");
        }
        yield first == 0x80
            ? Integer.reverseBytes((int) readLittleEndian(4)) & 0xFFFF_FFFFL
            : Long.reverseBytes(readLittleEndian(8));
      }
    };
  }

  /** Reads a string, which Redis may have encoded as an integer or compressed. */
  byte[] string() throws IOException {
    int first = readByte();
    if (first >> 6 == 3) {
      return switch (first & 0x3F) {
        case 0 -> digits((byte) readByte());
        case 1 -> digits((short) readLittleEndian(2));
        case 2 -> digits((int) readLittleEndian(4));
        default -> compressed();
      };
    }
    byte[] text = new byte[size(length(first))];
    take(text.length, text);
    return text;
  }

  private static byte[] digits(long value) {
    return Long.toString(value).getBytes(UTF_8);
  }

  private byte[] compressed() throws IOException {
    int packed = size(length());
    int size = size(length());
    byte[] bytes = new byte[packed];
    take(packed, bytes);
    return Lzf.decompress(bytes, 0, packed, size);
  }

  private int size(long length) throws IOException {
    if (length < 0 || length > MAX_BYTES) {
      throw damaged("a string exceeds the maximum length");
    }
    return (int) length;
  }

  private void skipString() throws IOException {
    int first = readByte();
    if (first >> 6 != 3) {
      skip(length(first));
    } else if ((first & 0x3F) < 3) {
      skip(1L << (first & 0x3F));
    } else {
      long packed = length();
      length();
      skip(packed);
    }
  }

  private void skipStrings(long count) throws IOException {
    for (long i = 0; i < count; i++) {
      skipString();
    }
  }

  /**
   * If the code that was just read introduces a metadata section, skips that section and returns
   * true. Returns false if the code is the type of a key's value.
   */
  boolean skipMetadata(int code) throws IOException {
    switch (code) {
      case INFORMATION -> skipStrings(2);
      case SIZES -> skipLengths(2);
      case SLOT -> skipLengths(3);
      case MODULE -> {
        skipLengths(3);
        skipModule();
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void skipLengths(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      length();
    }
  }

  /** Skips a value, and returns whether the cache supports its type. */
  boolean value(int type, byte[] key) throws IOException {
    switch (type) {
      case RdbType.STRING,
          RdbType.LIST_ZIPLIST,
          RdbType.SET_INTEGERS,
          RdbType.SORTED_SET_ZIPLIST,
          RdbType.HASH_ZIPLIST,
          RdbType.HASH_LISTPACK,
          RdbType.SORTED_SET_LISTPACK,
          RdbType.SET_LISTPACK ->
          skipString();
      case RdbType.LIST, RdbType.SET, RdbType.LIST_ZIPLISTS -> skipStrings(length());
      case RdbType.HASH -> skipStrings(2 * length());
      case RdbType.SORTED_SET, RdbType.SORTED_SET_TEXT -> skipScores(type);
      case RdbType.LIST_LISTPACKS -> {
        for (long nodes = length(); nodes > 0; nodes--) {
          length();
          skipString();
        }
      }
      case RdbType.HASH_WITH_TTLS -> {
        skip(8);
        for (long fields = length(); fields > 0; fields--) {
          length();
          skipStrings(2);
        }
      }
      case HASH_LISTPACK_WITH_TTL -> {
        skip(8);
        skipString();
        return false;
      }
      case RdbType.STREAM, RdbType.STREAM_WITH_COUNTS, RdbType.STREAM_WITH_ACTIVE_TIMES ->
          skipStream(type);
      case MODULE_VALUE -> {
        length();
        skipModule();
        return false;
      }
      default ->
          throw damaged(
              "the key '"
                  + new String(key, UTF_8)
                  + "' has a value of the unknown type "
                  + type
                  + "; a newer Redis may have written it");
    }
    return true;
  }

  private void skipScores(int type) throws IOException {
    for (long members = length(); members > 0; members--) {
      skipString();
      if (type == RdbType.SORTED_SET) {
        skip(8);
      } else {
        int size = readByte();
        // The sizes 253 to 255 stand for NaN and the infinities, and have no data.
        skip(size < 253 ? size : 0);
      }
    }
  }

  /** Skips a module value: pairs of opcode and value, terminated by opcode 0. */
  private void skipModule() throws IOException {
    for (long kind = length(); kind != 0; kind = length()) {
      switch ((int) kind) {
        case 1, 2 -> length();
        case 3 -> skip(4);
        case 4 -> skip(8);
        case 5 -> skipString();
        default -> throw damaged("a module's value is malformed");
      }
    }
  }

  private void skipStream(int type) throws IOException {
    skipStrings(2 * length());
    skipLengths(type == RdbType.STREAM ? 3 : 8);
    for (long groups = length(); groups > 0; groups--) {
      skipString();
      skipLengths(type == RdbType.STREAM ? 2 : 3);
      for (long pending = length(); pending > 0; pending--) {
        skip(24);
        length();
      }
      for (long consumers = length(); consumers > 0; consumers--) {
        skipString();
        skip(type == RdbType.STREAM_WITH_ACTIVE_TIMES ? 16 : 8);
        skip(16 * length());
      }
    }
  }

  /** Verifies the checksum at the end of the file, unless it is zero (disabled). */
  void checkEnd() throws IOException {
    long expected = Crc64.update(checksum, window, 0, at);
    long stored = readLittleEndian(8);
    if (stored != 0 && stored != expected) {
      throw damaged("its checksum is wrong");
    }
  }

  private IOException damaged(String reason) {
    return new IOException(
        "%s cannot be read at offset %s: %s; replace it with an intact copy, or move it away to"
                .formatted(fullName, position + at, reason)
            + " start with an empty cache");
  }
}
