package dev.trimaran.learn.week;

/** The power fails, or a database is away, in the middle of a learner's call. */
final class Outage extends RuntimeException {

  private static final long serialVersionUID = 1L;

  Outage() {
    super("simulated outage", null, false, false);
  }
}
