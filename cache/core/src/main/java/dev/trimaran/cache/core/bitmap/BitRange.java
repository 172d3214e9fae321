package dev.trimaran.cache.core.bitmap;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;

/**
 * An inclusive range of bits. Clients give the bounds in bytes or bits, and negative bounds count
 * from the end of the string.
 *
 * @param from the first bit
 * @param to the last bit; less than {@code from} if the range is empty
 */
record BitRange(long from, long to) {

  private static final Word BIT = Word.of("BIT");
  private static final Word BYTE = Word.of("BYTE");

  /** Returns whether the unit at argument {@code index} is {@code BIT} rather than {@code BYTE}. */
  static boolean inBits(Call call, int index) {
    boolean bits = call.arguments().is(index, BIT);
    if (!bits && !call.arguments().is(index, BYTE)) {
      throw CommandErrors.SYNTAX;
    }
    return bits;
  }

  boolean isEmpty() {
    return from > to;
  }

  /** Resolves a client's bounds against a string that is {@code bytes} bytes long. */
  static BitRange of(long start, long end, boolean bits, int bytes) {
    long total = bits ? bytes * 8L : bytes;
    long first = Math.max(0, start < 0 ? total + start : start);
    long last = Math.min(total - 1, Math.max(0, end < 0 ? total + end : end));
    if (first > last) {
      return new BitRange(1, 0);
    }
    return bits ? new BitRange(first, last) : new BitRange(first * 8, last * 8 + 7);
  }
}
