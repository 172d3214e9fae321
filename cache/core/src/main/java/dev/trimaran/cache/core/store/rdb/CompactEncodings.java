package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Decoders for the compact encodings in which Redis stores a small collection as one string:
 * listpack, its predecessors ziplist and zipmap, and intset.
 */
public final class CompactEncodings {

  private static final int END = 0xFF;
  private static final int ZIPLIST_HEADER_BYTES = 10;
  private static final int LONG_PREV_LENGTH_MARKER = 254;

  private final byte[] pack;
  private int at;

  private CompactEncodings(byte[] pack, int at) {
    this.pack = pack;
    this.at = at;
  }

  /** Passes the elements of a listpack to the consumer, in order. */
  public static void listpack(byte[] pack, Consumer<byte[]> element) {
    View view = new View();
    for (ListpackReader in = ListpackReader.of(pack); in.hasNext(); ) {
      element.accept(in.string(view).copy());
    }
  }

  /** Passes the elements of a ziplist to the consumer, in order. */
  public static void ziplist(byte[] pack, Consumer<byte[]> element) {
    check(
        pack.length > ZIPLIST_HEADER_BYTES && RdbInput.littleEndian(pack, 0, 4) == pack.length,
        "ziplist");
    CompactEncodings in = new CompactEncodings(pack, ZIPLIST_HEADER_BYTES);
    while (in.peek() != END) {
      in.number(in.peek() == LONG_PREV_LENGTH_MARKER ? 5 : 1);
      element.accept(in.ziplistElement());
    }
  }

  /** Passes the fields and values of a zipmap to the consumer, alternately. */
  public static void zipmap(byte[] pack, Consumer<byte[]> element) {
    CompactEncodings in = new CompactEncodings(pack, 1);
    while (in.peek() != END) {
      element.accept(in.take(in.zipmapLength()));
      int size = in.zipmapLength();
      int padding = (int) in.number(1);
      element.accept(in.take(size));
      in.take(padding);
    }
  }

  private int zipmapLength() {
    int first = (int) number(1);
    return first < LONG_PREV_LENGTH_MARKER ? first : (int) number(4);
  }

  /** Passes the members of an intset to the consumer. */
  public static void integers(byte[] pack, Consumer<byte[]> element) {
    check(pack.length >= 8, "integers");
    int width = (int) RdbInput.littleEndian(pack, 0, 4);
    long count = RdbInput.littleEndian(pack, 4, 4);
    check((width == 2 || width == 4 || width == 8) && pack.length == 8 + width * count, "integers");
    CompactEncodings in = new CompactEncodings(pack, 8);
    for (long i = 0; i < count; i++) {
      element.accept(RdbInput.digits(in.signed(width)));
    }
  }

  private byte[] ziplistElement() {
    int head = (int) number(1);
    switch (head >> 6) {
      case 0:
        return take(head);
      case 1:
        return take((head & 0x3F) << 8 | (int) number(1));
      case 2:
        int size = 0;
        for (int i = 0; i < 4; i++) {
          size = size << 8 | (int) number(1);
        }
        return take(size);
      default:
        return RdbInput.digits(ziplistInteger(head));
    }
  }

  private long ziplistInteger(int head) {
    return switch (head) {
      case 0xC0 -> signed(2);
      case 0xD0 -> signed(4);
      case 0xE0 -> signed(8);
      case 0xF0 -> signed(3);
      case 0xFE -> signed(1);
      default -> {
        check(head >= 0xF1 && head <= 0xFD, "ziplist");
        yield (head & 0x0F) - 1;
      }
    };
  }

  private int peek() {
    check(at < pack.length, "pack");
    return pack[at] & 0xFF;
  }

  private byte[] take(int size) {
    check(size >= 0 && size <= pack.length - at, "pack");
    at += size;
    return Arrays.copyOfRange(pack, at - size, at);
  }

  private long signed(int bytes) {
    int unused = Long.SIZE - 8 * bytes;
    return number(bytes) << unused >> unused;
  }

  private long number(int bytes) {
    check(bytes <= pack.length - at, "pack");
    at += bytes;
    return RdbInput.littleEndian(pack, at - bytes, bytes);
  }

  private static void check(boolean condition, String description) {
    if (!condition) {
      throw new BadPayloadException(description);
    }
  }
}
