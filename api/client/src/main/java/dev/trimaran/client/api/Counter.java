package dev.trimaran.client.api;

/**
 * A durable, linearizable 64-bit counter, which starts at 0. It is thread-safe. A change is never
 * applied twice. After {@code OutcomeUnknown}, it may or may not take effect.
 */
public interface Counter {
  /** Returns the current value. */
  long get();

  /** Sets the value. */
  void set(long value);

  /** Adds one, and returns the new value. */
  default long incrementAndGet() {
    return addAndGet(1);
  }

  /**
   * Adds a number, which may be negative, and returns the new value.
   *
   * @throws ArithmeticException if the result overflows; the counter is then unchanged
   */
  long addAndGet(long delta);

  /** Sets the value if it is {@code expected}, and returns whether it was. */
  boolean compareAndSet(long expected, long value);
}
