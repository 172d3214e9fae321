package dev.trimaran.cache.core.store;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.model.Slots;

/**
 * A 64-bit hash function for keys. Like wyhash and xxh3, it multiplies pairs of 64-bit words and
 * combines the two halves of the 128-bit product. Each pair of words is mixed with secret values
 * before the multiplication, so a client that does not know the secrets cannot construct colliding
 * keys. In a sharded cluster, the low bits of the hash are replaced with the number of the key's
 * shard.
 */
final class Hasher {

  private static final long SHARDED = 0x9E3779B97F4A7C15L;

  private long seed;
  private long secret1;
  private long secret2;

  private Slots slots;
  private long shardBits;

  Hasher(Randomness randomness, Slots slots) {
    divide(slots);
    reseed(randomness);
  }

  /** Sets the shards. Every index must be rebuilt afterward. */
  void divide(Slots next) {
    slots = next;
    shardBits = next.shards() - 1;
  }

  /** Draws new secrets. Every index must be rebuilt afterward. */
  void reseed(Randomness randomness) {
    seed = randomness.nextLong();
    secret1 = randomness.nextLong() | 1;
    secret2 = randomness.nextLong() | 1;
  }

  long hash(byte[] array, int offset, int length) {
    long state = seed;
    int at = offset;
    int remaining = length;
    while (remaining > 16) {
      state =
          fold(
              LittleEndian.getLong(array, at) ^ secret1,
              LittleEndian.getLong(array, at + 8) ^ state);
      at += 16;
      remaining -= 16;
    }
    long one;
    long other;
    int end = at + remaining;
    if (remaining >= 8) {
      one = LittleEndian.getLong(array, at);
      other = LittleEndian.getLong(array, end - 8);
    } else if (remaining >= 4) {
      one = LittleEndian.getInt(array, at) & 0xFFFF_FFFFL;
      other = LittleEndian.getInt(array, end - 4) & 0xFFFF_FFFFL;
    } else if (remaining > 0) {
      one =
          (array[at] & 0xFF)
              | (array[at + remaining / 2] & 0xFF) << 8
              | (array[end - 1] & 0xFF) << 16;
      other = 0;
    } else {
      one = 0;
      other = 0;
    }
    long hash = fold(fold(one ^ secret1, other ^ state) ^ SHARDED, secret2 ^ length);
    return shardBits == 0 ? hash : hash & ~shardBits | slots.shard(array, offset, length);
  }

  int shard(long hash) {
    return (int) (hash & shardBits);
  }

  private static long fold(long one, long other) {
    return one * other ^ Math.unsignedMultiplyHigh(one, other);
  }
}
