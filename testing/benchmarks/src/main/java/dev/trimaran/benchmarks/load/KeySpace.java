package dev.trimaran.benchmarks.load;

import io.netty.buffer.ByteBuf;

/**
 * A set of equal-length keys: {@code k0000000000}, {@code k0000000001} and so on.
 *
 * @param size the number of keys
 */
public record KeySpace(long size) {

  static final int KEY_BYTES = 11;

  public KeySpace {
    if (size < 1 || size > 10_000_000_000L) {
      throw new IllegalArgumentException("the number of keys must be from 1 to 10^10, not " + size);
    }
  }

  /** Writes the key with the given number as field 1 of a protobuf message. */
  void writeField(ByteBuf out, long key) {
    out.writeByte(Protobuf.tag(1));
    out.writeByte(KEY_BYTES);
    int start = out.writerIndex();
    out.writeZero(KEY_BYTES);
    out.setByte(start, 'k');
    long rest = key;
    for (int at = KEY_BYTES - 1; at > 0; at--) {
      out.setByte(start + at, (int) ('0' + rest % 10));
      rest /= 10;
    }
  }
}
