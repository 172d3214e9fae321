package dev.trimaran.cache.core.commands.hyperloglog;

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

  private Estimate() {}

  static long of(int[] histogram) {
    double registers = Registers.COUNT;
    double sum = registers * tau((registers - histogram[MAX_RANK + 1]) / registers);
    for (int value = MAX_RANK; value >= 1; value--) {
      sum = (sum + histogram[value]) * 0.5;
    }
    sum += registers * sigma(histogram[0] / registers);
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
