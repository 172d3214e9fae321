package dev.trimaran.client.cache;

import java.util.concurrent.ThreadLocalRandom;

/** Random pauses that start at a millisecond, because most waits for a cache are short. */
final class Backoff {
  private static final long MAX_PAUSE_MS = 100;

  private long limitMs = 1;

  void pause() {
    limitMs = Math.min(2 * limitMs, MAX_PAUSE_MS);
    try {
      Thread.sleep(ThreadLocalRandom.current().nextLong(limitMs / 2, limitMs));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CacheFailures.interrupted();
    }
  }
}
