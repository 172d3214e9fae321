package dev.trimaran.cache.cluster.gossip;

/**
 * Counts signs that this member itself is slow or cut off, and stretches its probes by them:
 * Lifeguard's local health multiplier.
 */
final class LocalHealth {

  private static final int WORST = 7;

  /** 0 <= score <= WORST */
  private int score;

  void worsen(int signs) {
    score = Math.min(WORST, score + signs);
  }

  void improve() {
    score = Math.max(0, score - 1);
  }

  int score() {
    return score;
  }

  long stretch(long ms) {
    return ms * (score + 1);
  }
}
