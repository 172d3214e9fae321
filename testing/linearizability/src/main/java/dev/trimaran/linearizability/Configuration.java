package dev.trimaran.linearizability;

import java.util.Arrays;

/**
 * A state of the linearizability search. It consists of the operations that have been linearized
 * (put in order) so far and the resulting state of the model. The search would continue identically
 * from equal configurations, so it explores each configuration only once.
 *
 * <p>An operation is <em>closed</em> if its client received a response, and <em>open</em> if its
 * outcome is unknown. Closed and open operations are numbered separately.
 *
 * @param base the index of the first closed operation that has not been linearized
 * @param closed a bit set in which bit i is set if closed operation {@code base + i} is linearized;
 *     the array has no trailing zeros
 * @param open a bit set in which bit i is set if open operation i is linearized; the array has no
 *     trailing zeros
 */
record Configuration<S>(int base, long[] closed, long[] open, S state) {

  private static final long[] NONE = {};

  static <S> Configuration<S> initial(S state) {
    return new Configuration<>(0, NONE, NONE, state);
  }

  boolean hasClosed(int index) {
    return index < base || has(closed, index - base);
  }

  boolean hasOpen(int index) {
    return has(open, index);
  }

  /** Returns this configuration with one more closed operation linearized. */
  Configuration<S> withClosed(int index, S newState) {
    long[] bits = with(closed, index - base);
    int shift = 0;
    while (has(bits, shift)) {
      shift++;
    }
    return new Configuration<>(base + shift, shifted(bits, shift), open, newState);
  }

  /** Returns this configuration with one more open operation linearized. */
  Configuration<S> withOpen(int index, S newState) {
    return new Configuration<>(base, closed, with(open, index), newState);
  }

  private static boolean has(long[] bits, int index) {
    return index >> 6 < bits.length && (bits[index >> 6] >>> index & 1) != 0;
  }

  private static long[] with(long[] bits, int index) {
    long[] copy = Arrays.copyOf(bits, Math.max(bits.length, (index >> 6) + 1));
    copy[index >> 6] |= 1L << index;
    return copy;
  }

  private static long[] shifted(long[] bits, int by) {
    if (by == 0) {
      return bits;
    }
    int words = by >> 6;
    int rest = by & 63;
    long[] result = new long[Math.max(0, bits.length - words)];
    for (int i = 0; i < result.length; i++) {
      result[i] = bits[i + words] >>> rest;
      if (rest != 0 && i + words + 1 < bits.length) {
        result[i] |= bits[i + words + 1] << (64 - rest);
      }
    }
    int length = result.length;
    while (length > 0 && result[length - 1] == 0) {
      length--;
    }
    return length == result.length ? result : Arrays.copyOf(result, length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Configuration<?>(int b, long[] c, long[] o, Object s)
        && base == b
        && Arrays.equals(closed, c)
        && Arrays.equals(open, o)
        && state.equals(s);
  }

  @Override
  public int hashCode() {
    int hash = base * 31 + Arrays.hashCode(closed);
    return (hash * 31 + Arrays.hashCode(open)) * 31 + state.hashCode();
  }
}
