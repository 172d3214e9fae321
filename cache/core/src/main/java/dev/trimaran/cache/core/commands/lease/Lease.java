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
      digits[i] = (byte) Character.forDigit((int) (token >>> (60 - 4 * i)) & 0xF, 16);
    }
    return digits;
  }

  /** Returns whether the bytes are this lease's token. Compares in constant time. */
  boolean hasToken(byte[] array, int offset, int length) {
    if (length != TOKEN_DIGITS) {
      return false;
    }
    byte[] expected = formatToken(token);
    int difference = 0;
    for (int i = 0; i < TOKEN_DIGITS; i++) {
      difference |= expected[i] ^ array[offset + i];
    }
    return difference == 0;
  }
}
