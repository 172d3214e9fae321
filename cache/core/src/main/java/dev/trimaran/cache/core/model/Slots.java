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
  private static final char[] CRC = table();

  public Slots {
    Checks.argument(
        Integer.bitCount(shards) == 1 && shards > 0 && shards <= SHARDED,
        "the number of shards must be a power of two up to 256, but is " + shards);
  }

  private static char[] table() {
    char[] table = new char[256];
    for (int i = 0; i < table.length; i++) {
      int crc = i << 8;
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
    int crc = 0;
    for (int i = offset; i < end; i++) {
      if (key[i] == '{') {
        int close = indexOf(key, '}', i + 1, end);
        return close < end && close > i + 1
            ? ofBytes(key, i + 1, close)
            : ofBytes(key, offset, end);
      }
      crc = update(crc, key[i]);
    }
    return crc & (COUNT - 1);
  }

  private static int ofBytes(byte[] key, int from, int to) {
    int crc = 0;
    for (int i = from; i < to; i++) {
      crc = update(crc, key[i]);
    }
    return crc & (COUNT - 1);
  }

  private static int update(int crc, byte next) {
    return crc << 8 ^ CRC[(crc >> 8 ^ next) & 0xFF];
  }

  private static int indexOf(byte[] key, char sign, int from, int to) {
    int at = from;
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
