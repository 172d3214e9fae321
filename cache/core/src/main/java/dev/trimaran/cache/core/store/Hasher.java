package dev.trimaran.cache.core.store;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.ring.Slots;

/**
 * A 64-bit hash function for keys. Like wyhash and xxh3, it multiplies pairs of 64-bit words and
 * combines the two halves of the 128-bit product. Each pair of words is mixed with secret values
 * before the multiplication, so a client that does not know the secrets cannot construct colliding
 * keys. In a sharded cluster, the low bits of the hash are replaced with the number of the key's
 * virtual node (its shard).
 */
final class Hasher {

  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final long seed;
  private final long left;
  private final long right;

  private final Slots slots;
  private final long vnodeBits;

  Hasher(Randomness randomness, Slots slots) {
    this.slots = slots;
    vnodeBits = slots.vnodes() - 1;
    seed = randomness.nextLong();
    left = randomness.nextLong() | 1;
    right = randomness.nextLong() | 1;
  }

  long hash(byte[] array, int offset, int length) {
    long state = seed;
    int at = offset;
    int rest = length;
    while (rest > 16) {
      state =
          fold(LittleEndian.getLong(array, at) ^ left, LittleEndian.getLong(array, at + 8) ^ state);
      at += 16;
      rest -= 16;
    }
    long one;
    long other;
    int end = at + rest;
    if (rest >= 8) {
      one = LittleEndian.getLong(array, at);
      other = LittleEndian.getLong(array, end - 8);
    } else if (rest >= 4) {
      one = LittleEndian.getInt(array, at) & 0xFFFF_FFFFL;
      other = LittleEndian.getInt(array, end - 4) & 0xFFFF_FFFFL;
    } else if (rest > 0) {
      one = (array[at] & 0xFF) | (array[at + rest / 2] & 0xFF) << 8 | (array[end - 1] & 0xFF) << 16;
      other = 0;
    } else {
      one = 0;
      other = 0;
    }
    long hash = fold(fold(one ^ left, other ^ state) ^ SPREAD, right ^ length);
    return vnodeBits == 0 ? hash : hash & ~vnodeBits | slots.vnode(array, offset, length);
  }

  int vnode(long hash) {
    return (int) (hash & vnodeBits);
  }

  private static long fold(long one, long other) {
    return one * other ^ Math.unsignedMultiplyHigh(one, other);
  }
}
