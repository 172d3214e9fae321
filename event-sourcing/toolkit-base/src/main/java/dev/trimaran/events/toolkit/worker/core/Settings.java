package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.function.IntToLongFunction;

/**
 * The settings of a worker.
 *
 * @param types the followed event types
 * @param callTimeoutMs how long the application's code may take for one input
 * @param closeTimeoutMs how long to wait for running calls before giving up the lease
 * @param retryDelayMs the delay after a number of failed attempts, or {@link #NEVER}
 * @param concurrency the maximum number of keys whose calls run at once
 */
public record Settings(
    Mode mode,
    List<String> types,
    Versions versions,
    long leaseMs,
    long callTimeoutMs,
    long closeTimeoutMs,
    IntToLongFunction retryDelayMs,
    int concurrency) {

  /** A time or delay that is never reached. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A call timeout of at least a year, such as the default, counts as none. */
  private static final long NO_CALL_TIMEOUT_MS = 365L * 24 * 60 * 60 * 1_000;

  /** With this many backlogs, the failures probably share a cause, so new events wait. */
  public static final int MAX_STUCK = 1_000;

  /** How calls are made. */
  public enum Mode {
    /**
     * Each call has one input. With a concurrency of 1, a retry may still overlap a call for
     * another key.
     */
    OVERLAPPING,
    /** Each call has one input, and retries always count toward the concurrency. */
    SERIAL,
    /**
     * A call commits a batch together with the checkpoint and any failed stream. The database
     * fences such calls, and renewing its lease adds no data, so the lease never lapses.
     */
    TRANSACTIONAL
  }

  /** Creates settings with a concurrency of 1. */
  public Settings(
      Mode mode,
      List<String> types,
      Versions versions,
      long leaseMs,
      long callTimeoutMs,
      long closeTimeoutMs,
      IntToLongFunction retryDelayMs) {
    this(mode, types, versions, leaseMs, callTimeoutMs, closeTimeoutMs, retryDelayMs, 1);
  }

  public boolean isTransactional() {
    return mode == Mode.TRANSACTIONAL;
  }

  /** A process manager counts an event when it is read, and a handler when its call succeeds. */
  boolean countsFirstAttempts() {
    return mode == Mode.SERIAL;
  }

  /** A process recognizes a repeated input by its step, but a handler would be called again. */
  boolean ignoresDuplicates() {
    return mode == Mode.SERIAL;
  }

  boolean hasDeadlines() {
    return mode == Mode.SERIAL;
  }

  /** A call hangs once it has exceeded the lease, and also any call timeout. */
  long hangMs() {
    return callTimeoutMs >= NO_CALL_TIMEOUT_MS ? leaseMs : Math.max(leaseMs, callTimeoutMs);
  }

  long renewalMs() {
    return Math.max(1, leaseMs / 3);
  }

  long pollMs(boolean isUrgent) {
    return Math.min(isUrgent ? 250 : 1_000, leaseMs / 6);
  }

  /** A longer pause would let the lease expire although the log is available again. */
  long maxPauseMs() {
    return Math.min(2_500, leaseMs / 4);
  }
}
