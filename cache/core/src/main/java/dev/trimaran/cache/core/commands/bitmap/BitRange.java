package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.commands.spec.Call;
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

  /**
   * Parses argument {@code index} as the unit of a range. Returns true for {@code BIT} and false
   * for {@code BYTE}.
   */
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

  /**
   * Converts the {@code start} and {@code end} arguments of a command to a range of bits within a
   * string.
   *
   * @param bits true if {@code start} and {@code end} are in bits, false if they are in bytes
   * @param bytes the length of the string, in bytes
   */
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
