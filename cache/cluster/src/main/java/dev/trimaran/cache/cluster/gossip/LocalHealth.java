package dev.trimaran.cache.cluster.gossip;

/**
 * Lifeguard's local health multiplier. It counts signs that this member is itself slow or isolated,
 * and multiplies the probe interval and timeout by {@code score + 1}.
 */
final class LocalHealth {

  /**
   * Probes slow down at most eightfold. A higher limit means fewer false accusations by an
   * overloaded member, but a longer recovery, because each successful probe subtracts only 1.
   */
  private static final int MAX_SCORE = 7;

  /** 0 <= score <= MAX_SCORE */
  private int score;

  void increase(int signs) {
    score = Math.min(MAX_SCORE, score + signs);
  }

  void decrease() {
    score = Math.max(0, score - 1);
  }

  int score() {
    return score;
  }

  long scale(long ms) {
    return ms * (score + 1);
  }
}
