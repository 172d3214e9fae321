package dev.trimaran.apichaos.history;

/** The kinds of {@link Operation}. The value 0 means "absent", and the result 1 means "true". */
public enum Action {
  /** Reads a key of the map. */
  GET,
  PUT,
  PUT_IF_ABSENT,
  /** Replaces the expected value. */
  REPLACE,
  REMOVE,
  /** Adds one to a key of the map with {@code compute}, and returns the sum. */
  COMPUTE,
  /** Adds one to a counter, and returns the sum. */
  INCREMENT,
  /** The map's watch has delivered the value of a key. */
  WATCHED,
  /** Acquires the lock that the key names, and returns the token. */
  ACQUIRE,
  /** Stores the token of a lock with a fenced write, and returns whether the fence allowed it. */
  FENCED_PUT,
  /** A job has started. The value is the start of its period, in milliseconds since 1970. */
  JOB,
  CACHE_PUT,
  /** Reads a key through the near cache. */
  CACHE_GET,
  /** The value is the number of near-cache hits since the previous report. */
  NEAR_HITS,
  /**
   * The test has waited for the deletion of a lock's key. The result is whether the key remained.
   */
  AUDIT,
  /** The test has injected the fault that the key describes. */
  FAULT
}
