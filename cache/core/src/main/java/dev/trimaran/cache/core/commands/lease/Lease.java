package dev.trimaran.cache.core.commands.lease;

import dev.trimaran.cache.core.store.keyspace.DatabaseKey;

/**
 * A client's exclusive right to load the value of one key from the backing database and store it in
 * the cache.
 *
 * @param token a positive number known only to the lease holder
 * @param endMs the time at which the lease expires, in milliseconds since the Unix epoch
 */
record Lease(DatabaseKey key, long token, long endMs) {

  static final int TOKEN_DIGITS = 16;

  /** Formats a token as sixteen hexadecimal digits. */
  static byte[] formatToken(long token) {
    byte[] digits = new byte[TOKEN_DIGITS];
    for (int i = 0; i < TOKEN_DIGITS; i++) {
      digits[i] = digit(token, i);
    }
    return digits;
  }

  private static byte digit(long token, int index) {
    return (byte) "0123456789abcdef".charAt((int) (token >>> (60 - 4 * index)) & 0xF);
  }

  /** Returns whether the bytes are this lease's token. Compares in constant time. */
  boolean hasToken(byte[] array, int offset, int length) {
    if (length != TOKEN_DIGITS) {
      return false;
    }
    int difference = 0;
    for (int i = 0; i < TOKEN_DIGITS; i++) {
      difference |= digit(token, i) ^ array[offset + i];
    }
    return difference == 0;
  }
}
