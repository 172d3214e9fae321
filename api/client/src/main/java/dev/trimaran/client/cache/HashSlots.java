package dev.trimaran.client.cache;

import java.util.stream.IntStream;

/** The hash slots of Redis Cluster: the CRC-16/XMODEM of a key, or of its hash tag. */
final class HashSlots {
  static final int COUNT = 16_384;

  private static final int POLYNOMIAL = 0x1021;
  private static final int[] TABLE = IntStream.range(0, 256).map(HashSlots::remainder).toArray();

  private HashSlots() {}

  private static int remainder(int value) {
    int crc = value << 8;
    for (int bit = 0; bit < 8; bit++) {
      crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : POLYNOMIAL);
    }
    return crc;
  }

  static int of(byte[] key) {
    int start = indexOf(key, '{', 0) + 1;
    int end = indexOf(key, '}', start);
    boolean hasTag = start < end && end < key.length;
    return (hasTag ? crc(key, start, end) : crc(key, 0, key.length)) & (COUNT - 1);
  }

  static int crc(byte[] bytes, int start, int end) {
    int crc = 0;
    for (int i = start; i < end; i++) {
      crc = (crc << 8) ^ TABLE[((crc >> 8) ^ bytes[i]) & 0xff];
    }
    return crc & 0xffff;
  }

  private static int indexOf(byte[] key, char wanted, int from) {
    int index = from;
    while (index < key.length && key[index] != wanted) {
      index++;
    }
    return index;
  }
}
