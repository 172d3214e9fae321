package dev.trimaran.client.session;

import java.time.Duration;

/** Decides how long a lease can be relied on. All times are readings of the monotonic clock. */
final class Validity {
  private final long ttlNanos;

  /** When the last acknowledged renewal was sent. */
  private long sentNanos;

  /** Never reverts to false. */
  private boolean hasEnded;

  Validity(Duration ttl, long sentNanos) {
    this.ttlNanos = ttl.toNanos();
    this.sentNanos = sentNanos;
  }

  /**
   * Returns 0 after the end. A tenth of the TTL is left for clock drift and for holders to stop.
   */
  synchronized long remainingNanos(long nowNanos) {
    long remaining = ttlNanos - ttlNanos / 10 - (nowNanos - sentNanos);
    hasEnded |= remaining <= 0;
    return hasEnded ? 0 : remaining;
  }

  /** Renewing after a fifth of the TTL leaves time for a silent node and an election. */
  synchronized long nanosUntilRenewal(long nowNanos) {
    return ttlNanos / 5 - (nowNanos - sentNanos);
  }

  synchronized void acknowledge(long renewalSentNanos, long nowNanos) {
    if (remainingNanos(nowNanos) > 0) {
      sentNanos = renewalSentNanos;
    }
  }

  synchronized void end() {
    hasEnded = true;
  }
}
