package dev.trimaran.cache.node.listener;

/**
 * Enforces {@code client-output-buffer-limit} for one client. The client's <em>backlog</em> is the
 * size of its unsent replies. This class tracks how long the backlog has been over the soft limit.
 */
final class OutputLimitCheck {

  private long softSinceNanos;

  /** Records the current backlog. A backlog within the soft limit resets the timer. */
  void update(OutputLimit limit, long bytes) {
    if (softSinceNanos != 0 && bytes <= limit.softBytes()) {
      softSinceNanos = 0;
    }
  }

  /**
   * Returns whether the backlog exceeds the hard limit, or has exceeded the soft limit for too
   * long.
   */
  boolean exceeds(OutputLimit limit, long bytes, long nowNanos) {
    if (limit.hardBytes() > 0 && bytes > limit.hardBytes()) {
      return true;
    }
    if (limit.softBytes() == 0 || bytes <= limit.softBytes()) {
      softSinceNanos = 0;
      return false;
    }
    if (softSinceNanos == 0) {
      softSinceNanos = nowNanos;
    }
    return nowNanos - softSinceNanos > limit.softSeconds() * 1_000_000_000L;
  }
}
