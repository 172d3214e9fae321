package dev.trimaran.cache.core.commands.acl;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * SHA-256 (FIPS 180-4). The algorithm is implemented here because the cache's core module does not
 * use the JDK's security providers.
 */
final class Sha256 {

  private static final int BLOCK_BYTES = 64;
  private static final String HEX = "0123456789abcdef";
  private static final int[] K = constants();

  private Sha256() {}

  /** Returns the digest as 64 lowercase hexadecimal digits. */
  static String hex(byte[] message) {
    StringBuilder text = new StringBuilder(64);
    for (int word : digest(message)) {
      for (int shift = 28; shift >= 0; shift -= 4) {
        text.append(HEX.charAt(word >>> shift & 15));
      }
    }
    return text.toString();
  }

  /** Compares two strings in constant time, so that timing does not reveal where they differ. */
  static boolean constantTimeEquals(String one, String other) {
    byte[] first = one.getBytes(StandardCharsets.US_ASCII);
    byte[] second = other.getBytes(StandardCharsets.US_ASCII);
    int difference = first.length ^ second.length;
    for (int i = 0; i < first.length && i < second.length; i++) {
      difference |= first[i] ^ second[i];
    }
    return difference == 0;
  }

  private static int[] digest(byte[] message) {
    int blocks = (message.length + 9 + BLOCK_BYTES - 1) / BLOCK_BYTES;
    byte[] padded = Arrays.copyOf(message, blocks * BLOCK_BYTES);
    padded[message.length] = (byte) 0x80;
    long bits = 8L * message.length;
    for (int i = 0; i < 8; i++) {
      padded[padded.length - 1 - i] = (byte) (bits >>> (8 * i));
    }
    int[] hash = initialHash();
    int[] words = new int[64];
    for (int block = 0; block < blocks; block++) {
      schedule(padded, block * BLOCK_BYTES, words);
      compress(hash, words);
    }
    return hash;
  }

  private static void schedule(byte[] padded, int from, int[] words) {
    for (int i = 0; i < 16; i++) {
      int at = from + 4 * i;
      words[i] =
          (padded[at] & 0xFF) << 24
              | (padded[at + 1] & 0xFF) << 16
              | (padded[at + 2] & 0xFF) << 8
              | (padded[at + 3] & 0xFF);
    }
    for (int i = 16; i < 64; i++) {
      int low = words[i - 15];
      int high = words[i - 2];
      int s0 = Integer.rotateRight(low, 7) ^ Integer.rotateRight(low, 18) ^ low >>> 3;
      int s1 = Integer.rotateRight(high, 17) ^ Integer.rotateRight(high, 19) ^ high >>> 10;
      words[i] = words[i - 16] + s0 + words[i - 7] + s1;
    }
  }

  private static void compress(int[] hash, int[] words) {
    int[] v = hash.clone();
    for (int i = 0; i < 64; i++) {
      int s1 =
          Integer.rotateRight(v[4], 6)
              ^ Integer.rotateRight(v[4], 11)
              ^ Integer.rotateRight(v[4], 25);
      int choice = v[4] & v[5] ^ ~v[4] & v[6];
      int first = v[7] + s1 + choice + K[i] + words[i];
      int s0 =
          Integer.rotateRight(v[0], 2)
              ^ Integer.rotateRight(v[0], 13)
              ^ Integer.rotateRight(v[0], 22);
      int majority = v[0] & v[1] ^ v[0] & v[2] ^ v[1] & v[2];
      System.arraycopy(v, 0, v, 1, 7);
      v[4] += first;
      v[0] = first + s0 + majority;
    }
    for (int i = 0; i < 8; i++) {
      hash[i] += v[i];
    }
  }

  /**
   * Returns the initial hash value: the fractional parts of the square roots of the first eight
   * primes.
   */
  private static int[] initialHash() {
    return new int[] {
      0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a,
      0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19
    };
  }

  /**
   * Returns the round constants: the first 32 bits of the fractional parts of the cube roots of the
   * first 64 primes.
   */
  private static int[] constants() {
    int[] values = new int[64];
    int count = 0;
    for (int number = 2; count < values.length; number++) {
      if (isPrime(number)) {
        double root = Math.cbrt(number);
        values[count++] = (int) (long) ((root - Math.floor(root)) * 0x1p32);
      }
    }
    return values;
  }

  private static boolean isPrime(int number) {
    for (int i = 2; i * i <= number; i++) {
      if (number % i == 0) {
        return false;
      }
    }
    return true;
  }
}
