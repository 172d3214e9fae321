package dev.trimaran.learn.week;

/**
 * Simulates a power failure or a database outage in the middle of a call to the learner's class.
 */
final class Outage extends RuntimeException {

  private static final long serialVersionUID = 1L;

  Outage() {
    super("simulated outage", null, false, false);
  }
}
