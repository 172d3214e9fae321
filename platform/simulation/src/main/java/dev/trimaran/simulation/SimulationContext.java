package dev.trimaran.simulation;

import dev.trimaran.base.random.SeededRandomness;

/** The objects that all nodes of one simulation share. */
record SimulationContext(
    Scheduler scheduler, Trace trace, SeededRandomness random, Fabric fabric, Failures failures) {

  /** Returns a uniformly distributed duration in {@code [min, max]} nanoseconds. */
  long draw(long min, long max) {
    return min + (max > min ? (long) (random.nextDouble() * (max - min + 1)) : 0);
  }
}
