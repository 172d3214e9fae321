package dev.trimaran.events.toolkit.simulation;

/** The failures and changes of which each seed enables a subset. */
enum Fault {
  SLOW_CODE,
  /** Many calls take a fraction of the lease, so they overlap each other and the checkpoints. */
  REMOTE_CALLS,
  /** Many events are written at once. */
  BURST,
  /** The commands of different processes conflict in one stream. */
  SHARED_STREAM,
  THROWING_CODE,
  TIMEOUT,
  /** The function that finds an event's process throws. */
  UNROUTABLE,
  SKIP,
  SNAPSHOT,
  TRUNCATION,
  /** The application erases a subject. */
  FORGET,
  /** The operator erases the steps of processes, and scavenges the log. */
  ERASE,
  // The following faults can make an instance lose its lease.
  LATENCY,
  PAUSE,
  CRASH,
  RESTART,
  LOST_REPLY,
  OUTAGE,
  SKEW,
  LOST_TAIL,
  /** Rollouts and rollbacks of a release that follows another event type. */
  ADDED_TYPE,
  /** Rollouts and rollbacks of a release that has a newer version of an event. */
  UPCASTER,
  RESET,
  DELETE;

  /** Returns whether a holder can lose its lease without a final checkpoint. */
  boolean isAbrupt() {
    return mayCostLease() && this != RESTART && this != ADDED_TYPE && this != UPCASTER;
  }

  boolean mayCostLease() {
    return compareTo(LATENCY) >= 0;
  }
}
