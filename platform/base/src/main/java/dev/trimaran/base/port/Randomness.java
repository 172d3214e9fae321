package dev.trimaran.base.port;

/** A node's source of random numbers. */
public interface Randomness {

  /** Returns a uniformly distributed long. */
  long nextLong();

  /**
   * Returns a uniformly distributed integer in {@code [0, bound)}.
   *
   * @throws IllegalArgumentException if {@code bound} is not positive
   */
  int nextInt(int bound);

  /** Returns a uniformly distributed double in {@code [0, 1)}. */
  default double nextDouble() {
    return (nextLong() >>> 11) * 0x1.0p-53;
  }
}
