package dev.trimaran.base.port;

/** The clocks of a node. */
public interface Clock {

  /**
   * Returns monotonic time in nanoseconds. The origin is arbitrary, so only differences are
   * meaningful.
   */
  long nanoTime();

  /**
   * Returns wall-clock time in milliseconds since 1970-01-01 UTC. The value may jump forward or
   * backward, so correctness must never depend on it.
   */
  long currentTimeMillis();
}
