package dev.trimaran.cache.core.model;

import dev.trimaran.base.Checks;

/**
 * The hashing step of consistent hashing: maps a key to one of the slots of Redis Cluster, and the
 * slot to a shard. The slots are the positions on the ring, and the shards are its virtual nodes,
 * all of equal size. Neither depends on the cluster's nodes; {@code HashRing} in {@code
 * cache/cluster} assigns the shards to nodes.
 *
 * @param shards 1 for an unsharded cluster, or {@link #SHARDED} for a sharded one; simulations use
 *     fewer
 */
public record Slots(int shards) {

  public static final int COUNT = 16_384;

  /** The number of shards of a sharded cluster. */
  public static final int SHARDED = 256;

  private static final int POLYNOMIAL = 0x1021;
  private static final long LOW_BITS = 0x0101_0101_0101_0101L;
  private static final char[] CRC = table();

  public Slots {
    Checks.argument(
        Integer.bitCount(shards) == 1 && shards > 0 && shards <= SHARDED,
        "the number of shards must be a power of two up to 256, but is " + shards);
  }

  /** Entry {@code 256 * n + b} is the CRC of the byte {@code b} followed by {@code n} zeros. */
  private static char[] table() {
    char[] table = new char[256 * Long.BYTES];
    for (int i = 0; i < table.length; i++) {
      int crc = i < 256 ? i << 8 : table[i - 256];
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ POLYNOMIAL;
      }
      table[i] = (char) crc;
    }
    return table;
  }

  /** Returns a key's slot: the CRC16 (XMODEM) of its hash tag, or of the key if it has no tag. */
  public static int of(byte[] key, int offset, int length) {
    int end = offset + length;
    int open = indexOf(key, '{', offset, end);
    int close = indexOf(key, '}', open, end);
    return (close < end && close > open + 1 ? crc(key, open + 1, close) : crc(key, offset, end))
        & (COUNT - 1);
  }

  /** Takes eight bytes at a time, because their table lookups do not depend on each other. */
  private static int crc(byte[] key, int from, int to) {
    int crc = 0;
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      long word = LittleEndian.getLong(key, at) ^ Character.reverseBytes((char) crc);
      crc = 0;
      for (int i = 0; i < Long.BYTES; i++) {
        crc ^= CRC[256 * (Long.BYTES - 1 - i) + ((int) (word >>> 8 * i) & 0xFF)];
      }
    }
    for (; at < to; at++) {
      crc = crc << 8 ^ CRC[(crc >> 8 ^ key[at]) & 0xFF];
    }
    return crc;
  }

  private static int indexOf(byte[] key, char sign, int from, int to) {
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      long differences = LittleEndian.getLong(key, at) ^ sign * LOW_BITS;
      if ((differences - LOW_BITS & ~differences & LOW_BITS << 7) != 0) {
        break; // One of these eight bytes is the sign.
      }
    }
    while (at < to && key[at] != sign) {
      at++;
    }
    return at;
  }

  public boolean isSharded() {
    return shards > 1;
  }

  /** Returns the number of slots in each shard. */
  public int width() {
    return COUNT / shards;
  }

  public int shard(int slot) {
    return slot * shards / COUNT;
  }

  public int shard(byte[] key, int offset, int length) {
    return shards == 1 ? 0 : of(key, offset, length) * shards / COUNT;
  }

  public int firstSlot(int shard) {
    return shard * width();
  }

  public int lastSlot(int shard) {
    return firstSlot(shard + 1) - 1;
  }
}
