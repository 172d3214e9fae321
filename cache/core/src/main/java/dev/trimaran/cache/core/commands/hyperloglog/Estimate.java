package dev.trimaran.cache.core.commands.hyperloglog;

import java.util.stream.IntStream;

/**
 * Estimates the number of distinct elements from a histogram of the register values (Ertl, arXiv
 * 1702.01284, algorithm 6).
 */
final class Estimate {

  /**
   * The number of distinct values that a 6-bit register can hold. The histogram has a bucket for
   * each value, although the largest values never occur in practice.
   */
  static final int REGISTER_VALUES = 64;

  private static final int MAX_RANK = 50;
  private static final double ALPHA = 0.721347520444481703680;

  /** A sum of weights has the number of zero registers in the bits from this position upward. */
  private static final int ZEROS_SHIFT = 46;

  private static final int PAIR_BITS = 2 * Registers.BITS;
  private static final int PAIR_MASK = (1 << PAIR_BITS) - 1;

  /** The sum of the weights of two adjacent registers, indexed by their bits. */
  private static final long[] PAIR_WEIGHTS =
      IntStream.rangeClosed(0, PAIR_MASK)
          .mapToLong(pair -> weight(pair % REGISTER_VALUES) + weight(pair / REGISTER_VALUES))
          .toArray();

  private Estimate() {}

  /** Returns {@code 2^-value} in units of 2^-32, or counts a zero register. */
  private static long weight(int value) {
    return value == 0 ? 1L << ZEROS_SHIFT : (1L << 32) >>> value;
  }

  /**
   * Estimates from dense registers. While all registers are below 32, the sum in {@link #of} has no
   * rounding errors, so adding integer weights gives the same result without a histogram.
   */
  static long ofDense(byte[] array, int offset) {
    long weights = 0;
    long usedBits = 0;
    for (int at = 0; at < Registers.BYTES; at += Registers.GROUP_BYTES) {
      long group = Registers.group(array, offset + at);
      usedBits |= group;
      weights +=
          pairWeight(group, 0) + pairWeight(group, 1) + pairWeight(group, 2) + pairWeight(group, 3);
    }
    if ((usedBits & Registers.HIGH_BITS) == 0) {
      return ofSum(
          (double) (weights & ((1L << ZEROS_SHIFT) - 1)) * 0x1p-32,
          (int) (weights >>> ZEROS_SHIFT));
    }
    int[] histogram = new int[REGISTER_VALUES];
    for (int i = 0; i < Registers.COUNT; i++) {
      histogram[Registers.get(array, offset, i)]++;
    }
    return of(histogram);
  }

  private static long pairWeight(long group, int index) {
    return PAIR_WEIGHTS[(int) (group >>> (index * PAIR_BITS)) & PAIR_MASK];
  }

  static long of(int[] histogram) {
    double registers = Registers.COUNT;
    double sum = registers * tau((registers - histogram[MAX_RANK + 1]) / registers);
    for (int value = MAX_RANK; value >= 1; value--) {
      sum = (sum + histogram[value]) * 0.5;
    }
    return ofSum(sum, histogram[0]);
  }

  private static long ofSum(double nonzeroSum, int zeros) {
    double registers = Registers.COUNT;
    double sum = nonzeroSum + registers * sigma(zeros / registers);
    return Math.round(ALPHA * registers * registers / sum);
  }

  private static double sigma(double fraction) {
    if (fraction == 1) {
      return Double.POSITIVE_INFINITY;
    }
    double x = fraction;
    double factor = 1;
    double sum = x;
    double previous;
    do {
      x *= x;
      previous = sum;
      sum += x * factor;
      factor += factor;
    } while (sum != previous);
    return sum;
  }

  private static double tau(double fraction) {
    if (fraction == 0 || fraction == 1) {
      return 0;
    }
    double x = fraction;
    double factor = 1;
    double sum = 1 - x;
    double previous;
    do {
      x = Math.sqrt(x);
      previous = sum;
      factor *= 0.5;
      sum -= (1 - x) * (1 - x) * factor;
    } while (sum != previous);
    return sum / 3;
  }
}
