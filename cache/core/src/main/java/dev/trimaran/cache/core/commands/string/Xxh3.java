package dev.trimaran.cache.core.commands.string;

import static dev.trimaran.cache.core.model.LittleEndian.getLong;

import dev.trimaran.cache.core.model.LittleEndian;
import java.util.HexFormat;

/**
 * The 64-bit XXH3 hash without a seed, following the xxHash specification 0.2.0. Clients compute
 * the same hash of a value for the {@code IFDEQ} option of {@code SET} and {@code DELEX}, which
 * compares hashes instead of whole values. The algorithm is implemented here because the cache's
 * core module has no third-party dependencies.
 */
final class Xxh3 {

  private static final long P32_1 = 0x9E3779B1L;
  private static final long P32_2 = 0x85EBCA77L;
  private static final long P32_3 = 0xC2B2AE3DL;
  private static final long P64_1 = 0x9E3779B185EBCA87L;
  private static final long P64_2 = 0xC2B2AE3D27D4EB4FL;
  private static final long P64_3 = 0x165667B19E3779F9L;
  private static final long P64_4 = 0x85EBCA77C2B2AE63L;
  private static final long P64_5 = 0x27D4EB2F165667C5L;
  private static final long MIX_1 = 0x165667919E3779F9L;
  private static final long MIX_2 = 0x9FB21C651E98DF25L;
  private static final int STRIPE_BYTES = 64;
  private static final int STRIPES_PER_BLOCK = 16;
  private static final byte[] SECRET =
      HexFormat.of()
          .parseHex(
              "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                  + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                  + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                  + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                  + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                  + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");

  private Xxh3() {}

  static long hash(byte[] in, int at, int length) {
    if (length <= 3) {
      return tiny(in, at, length);
    }
    if (length <= 16) {
      return small(in, at, length);
    }
    return length <= 240 ? medium(in, at, length) : large(in, at, length);
  }

  private static long tiny(byte[] in, int at, int length) {
    long hash = getLong(SECRET, 56) ^ getLong(SECRET, 64);
    if (length > 0) {
      long mixed =
          (in[at + length - 1] & 0xFFL)
              | (long) length << 8
              | (in[at] & 0xFFL) << 16
              | (in[at + length / 2] & 0xFFL) << 24;
      hash = mixed ^ word(SECRET, 0) ^ word(SECRET, 4);
    }
    hash = (hash ^ hash >>> 33) * P64_2;
    hash = (hash ^ hash >>> 29) * P64_3;
    return hash ^ hash >>> 32;
  }

  private static long small(byte[] in, int at, int length) {
    if (length > 8) {
      long low = getLong(SECRET, 24) ^ getLong(SECRET, 32) ^ getLong(in, at);
      long high = getLong(SECRET, 40) ^ getLong(SECRET, 48) ^ getLong(in, at + length - 8);
      return avalanche(length + Long.reverseBytes(low) + high + fold(low, high));
    }
    long hash =
        (word(in, at + length - 4) | word(in, at) << 32) ^ getLong(SECRET, 8) ^ getLong(SECRET, 16);
    hash = (hash ^ Long.rotateLeft(hash, 49) ^ Long.rotateLeft(hash, 24)) * MIX_2;
    hash = (hash ^ ((hash >>> 35) + length)) * MIX_2;
    return hash ^ hash >>> 28;
  }

  private static long medium(byte[] in, int at, int length) {
    long sum = length * P64_1;
    if (length <= 128) {
      for (int i = 0; i <= (length - 1) / 32; i++) {
        sum += mix(in, at + 16 * i, 32 * i) + mix(in, at + length - 16 * i - 16, 32 * i + 16);
      }
      return avalanche(sum);
    }
    for (int i = 0; i < 8; i++) {
      sum += mix(in, at + 16 * i, 16 * i);
    }
    sum = avalanche(sum);
    for (int i = 8; i < length / 16; i++) {
      sum += mix(in, at + 16 * i, 16 * (i - 8) + 3);
    }
    return avalanche(sum + mix(in, at + length - 16, 119));
  }

  private static long large(byte[] in, int at, int length) {
    long[] sums = {P32_3, P64_1, P64_2, P64_3, P64_4, P32_2, P64_5, P32_1};
    for (int stripe = 0; stripe < (length - 1) / STRIPE_BYTES; stripe++) {
      accumulate(sums, in, at + STRIPE_BYTES * stripe, 8 * (stripe % STRIPES_PER_BLOCK));
      if (stripe % STRIPES_PER_BLOCK == STRIPES_PER_BLOCK - 1) {
        for (int i = 0; i < sums.length; i++) {
          long key = getLong(SECRET, SECRET.length - STRIPE_BYTES + 8 * i);
          sums[i] = (sums[i] ^ sums[i] >>> 47 ^ key) * P32_1;
        }
      }
    }
    accumulate(sums, in, at + length - STRIPE_BYTES, SECRET.length - STRIPE_BYTES - 7);
    long hash = length * P64_1;
    for (int i = 0; i < sums.length; i += 2) {
      hash +=
          fold(sums[i] ^ getLong(SECRET, 11 + 8 * i), sums[i + 1] ^ getLong(SECRET, 19 + 8 * i));
    }
    return avalanche(hash);
  }

  private static void accumulate(long[] sums, byte[] in, int at, int secret) {
    for (int i = 0; i < sums.length; i++) {
      long value = getLong(in, at + 8 * i);
      long keyed = value ^ getLong(SECRET, secret + 8 * i);
      sums[i ^ 1] += value;
      sums[i] += (keyed & 0xFFFFFFFFL) * (keyed >>> 32);
    }
  }

  private static long mix(byte[] in, int at, int secret) {
    return fold(
        getLong(in, at) ^ getLong(SECRET, secret),
        getLong(in, at + 8) ^ getLong(SECRET, secret + 8));
  }

  private static long fold(long one, long other) {
    return one * other ^ Math.unsignedMultiplyHigh(one, other);
  }

  private static long avalanche(long value) {
    long hash = (value ^ value >>> 37) * MIX_1;
    return hash ^ hash >>> 32;
  }

  private static long word(byte[] in, int at) {
    return LittleEndian.getInt(in, at) & 0xFFFFFFFFL;
  }
}
