package dev.trimaran.cache.core.commands.digest;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * SHA-1 (FIPS 180-4). It is implemented here because the core does not use the platform's security
 * providers. It serves to compare data sets and to name scripts, and must not be used for security.
 * An instance is not thread-safe.
 */
public final class Sha1 {

  static final int BYTES = 20;
  private static final int BLOCK_BYTES = 64;

  private final int[] words = new int[80];
  private final int[] hash = new int[BYTES / Integer.BYTES];

  /** Returns the digest as 40 hexadecimal digits. */
  public String hex(byte[] array, int offset, int length) {
    return HexFormat.of().formatHex(digest(array, offset, length));
  }

  /** Returns the digest as 20 bytes. */
  byte[] digest(byte[] array, int offset, int length) {
    hash[0] = 0x67452301;
    hash[1] = 0xEFCDAB89;
    hash[2] = 0x98BADCFE;
    hash[3] = 0x10325476;
    hash[4] = 0xC3D2E1F0;
    int fullBlockBytes = length - length % BLOCK_BYTES;
    for (int at = 0; at < fullBlockBytes; at += BLOCK_BYTES) {
      compress(array, offset + at);
    }
    int rest = length - fullBlockBytes;
    byte[] tail = new byte[rest + 9 > BLOCK_BYTES ? 2 * BLOCK_BYTES : BLOCK_BYTES];
    System.arraycopy(array, offset + fullBlockBytes, tail, 0, rest);
    tail[rest] = (byte) 0x80;
    long bits = 8L * length;
    for (int i = 0; i < Long.BYTES; i++) {
      tail[tail.length - 1 - i] = (byte) (bits >>> (8 * i));
    }
    for (int at = 0; at < tail.length; at += BLOCK_BYTES) {
      compress(tail, at);
    }
    byte[] digest = new byte[BYTES];
    for (int i = 0; i < BYTES; i++) {
      digest[i] = (byte) (hash[i / 4] >>> (24 - 8 * (i % 4)));
    }
    return digest;
  }

  private void compress(byte[] array, int from) {
    Arrays.fill(words, 0);
    for (int i = 0; i < BLOCK_BYTES; i++) {
      words[i / 4] |= (array[from + i] & 0xFF) << (24 - 8 * (i % 4));
    }
    for (int i = 16; i < words.length; i++) {
      words[i] = Integer.rotateLeft(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
    }
    int a = hash[0];
    int b = hash[1];
    int c = hash[2];
    int d = hash[3];
    int e = hash[4];
    for (int i = 0; i < words.length; i++) {
      int next = Integer.rotateLeft(a, 5) + round(i, b, c, d) + e + words[i];
      e = d;
      d = c;
      c = Integer.rotateLeft(b, 30);
      b = a;
      a = next;
    }
    hash[0] += a;
    hash[1] += b;
    hash[2] += c;
    hash[3] += d;
    hash[4] += e;
  }

  /** Returns the sum of the logical function and the constant of round {@code i}. */
  private static int round(int i, int b, int c, int d) {
    if (i < 20) {
      return (b & c | ~b & d) + 0x5A827999;
    }
    if (i < 40) {
      return (b ^ c ^ d) + 0x6ED9EBA1;
    }
    return i < 60 ? (b & c | b & d | c & d) + 0x8F1BBCDC : (b ^ c ^ d) + 0xCA62C1D6;
  }
}
