package dev.trimaran.events.toolkit.projection;

/**
 * Decides how many transactions of one projection may run at once. Only a conflict shows that
 * streams share rows, and the sharing can begin or end anywhere in the log. After a conflict,
 * transactions therefore run serially for ten times as long as the conflict took, which bounds the
 * wasted share of the time. This class is not thread-safe.
 */
final class Contention {
  private static final long MIN_WASTED_MS = 100;
  private static final int SERIAL_FACTOR = 10;
  private static final long MAX_SERIAL_MS = 300_000;

  /** A conflict is tolerated if parallel work of this multiple of its duration has preceded it. */
  private static final int TOLERANCE_FACTOR = 4;

  private static final long SHORTAGE_MS = 60_000;

  private long serialMs;
  private long serialUntilMs = Long.MIN_VALUE;
  private int connections;
  private long shortageUntilMs = Long.MIN_VALUE;

  int limit(long nowMs) {
    if (nowMs < serialUntilMs) {
      return 1;
    }
    return nowMs < shortageUntilMs ? connections : Partition.MAX_PARTITIONS;
  }

  /**
   * Records that a batch has failed in parallel and has then succeeded alone.
   *
   * @param parallelMs how long transactions had run in parallel before the failed attempt
   * @param failedMs the duration of the failed attempt
   */
  void conflict(long nowMs, long parallelMs, long failedMs) {
    long wastedMs = Math.max(MIN_WASTED_MS, failedMs);
    if (parallelMs >= TOLERANCE_FACTOR * wastedMs) {
      serialMs = 0;
      return;
    }
    // One conflict can fail several transactions, but doubles the period only once.
    if (nowMs >= serialUntilMs) {
      serialMs *= 2;
    }
    serialMs = Math.min(MAX_SERIAL_MS, Math.max(serialMs, SERIAL_FACTOR * wastedMs));
    serialUntilMs = nowMs + serialMs;
  }

  /**
   * Records that no further connection was available, and leaves half of them to the application.
   */
  void shortage(long nowMs, int inUse) {
    connections = Math.max(1, inUse / 2);
    shortageUntilMs = nowMs + SHORTAGE_MS;
  }
}
