package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.Lzf;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes, lengths and strings of a Redis file sequentially, in constant memory. Every
 * error names the file and the offset.
 */
final class RdbStream implements AutoCloseable {

  private static final int WINDOW_BYTES = 1 << 20;
  private static final int MAX_STRING_BYTES = 512 << 20;
  private static final int MAX_QUOTED_BYTES = 80;

  private final DiskFile file;
  private final long size;
  private final String fullName;
  private final byte[] window = new byte[WINDOW_BYTES];
  private int at;
  private int end;
  private long position;
  private long checksum;
  private byte[] record = new byte[1024];

  /** The number of captured bytes in {@link #record}, or -1 outside a payload. */
  private int recorded = -1;

  RdbStream(Disk disk, String name) throws IOException {
    fullName = disk.describe(name);
    file = disk.open(name, Disk.IoQueue.BULK);
    size = file.size();
  }

  long offset() {
    return position + at;
  }

  boolean hasMore() {
    return offset() < size;
  }

  /** Starts capturing the bytes that are read. */
  void startPayload() {
    recorded = 0;
  }

  /** Returns the bytes since {@link #startPayload} as a {@code DUMP} payload. */
  byte[] finishPayload(int type, int version) {
    byte[] payload = new RdbOutput().type(type).raw(record, recorded).finish(version);
    recorded = -1;
    return payload;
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
    take(available(bytes), null);
  }

  byte[] bytes(long length) throws IOException {
    byte[] bytes = new byte[stringSize(available(length))];
    take(bytes.length, bytes);
    return bytes;
  }

  /** Checks a length before any memory is allocated for it. */
  private long available(long length) throws IOException {
    if (length < 0 || length > size - offset()) {
      throw damaged("unexpected end of file");
    }
    return length;
  }

  private int stringSize(long length) throws IOException {
    if (length < 0 || length > MAX_STRING_BYTES) {
      throw damaged("a string exceeds the maximum length");
    }
    return (int) length;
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

  void skipLengths(long count) throws IOException {
    for (long i = 0; i < count; i++) {
      length();
    }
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
    return bytes(length(first));
  }

  private static byte[] digits(long value) {
    return Long.toString(value).getBytes(UTF_8);
  }

  private byte[] compressed() throws IOException {
    long packed = length();
    int unpacked = stringSize(length());
    byte[] bytes = bytes(packed);
    try {
      return Lzf.decompress(bytes, 0, bytes.length, unpacked);
    } catch (BadPayloadException e) {
      throw damaged("a compressed string is malformed");
    }
  }

  void skipStrings(long count) throws IOException {
    for (long i = 0; i < count; i++) {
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
  }

  /** Reads the checksum of all earlier bytes, and verifies it unless it is zero (disabled). */
  void verifyChecksum() throws IOException {
    long expected = Crc64.update(checksum, window, 0, at);
    long stored = readLittleEndian(8);
    if (stored != 0 && stored != expected) {
      throw damaged("the checksum of the preceding bytes is wrong");
    }
  }

  IOException damaged(String reason) {
    return failure(
        offset(),
        reason + "; replace the file with an intact copy, or repair it with Redis's tools");
  }

  IOException failure(long offset, String reason) {
    return new IOException(
        "%s cannot be read at offset %s: %s".formatted(fullName, offset, reason));
  }

  /** Returns the beginning of a key in quotes, without control characters. */
  static String quote(byte[] key) {
    String text = new String(key, 0, Math.min(key.length, MAX_QUOTED_BYTES), UTF_8);
    return "'" + text.replaceAll("\\p{Cc}", "?") + (key.length > MAX_QUOTED_BYTES ? "...'" : "'");
  }

  @Override
  public void close() {
    file.close();
  }
}
