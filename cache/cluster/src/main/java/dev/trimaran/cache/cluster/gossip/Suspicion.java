package dev.trimaran.cache.cluster.gossip;

import java.util.ArrayList;
import java.util.List;

/**
 * The time that a suspect has to refute. It begins long and shrinks with each other member whose
 * own probe failed too: Lifeguard's local health aware suspicion.
 */
final class Suspicion {

  /** So many confirmations bring a suspicion down to its shortest time. */
  private static final int CONFIRMATIONS = 2;

  /** Without any, it lasts so many times as long. */
  private static final int LONGEST_FACTOR = 6;

  private final long beganMs;
  private final long shortestMs;
  private final int expected;

  /** The first accuser and at most {@link #expected} others, each once. */
  private final List<Integer> accusers = new ArrayList<>();

  private long endsMs;

  /**
   * @param members how many are not dead, the suspect and the accuser included
   */
  Suspicion(int accuser, long beganMs, long shortestMs, int members) {
    this.beganMs = beganMs;
    this.shortestMs = shortestMs;
    expected = members - 2 < CONFIRMATIONS ? 0 : CONFIRMATIONS;
    confirm(accuser);
  }

  /** Counts an accuser, and returns whether that has shortened the time. */
  boolean confirm(int accuser) {
    if (accusers.size() > expected || accusers.contains(accuser)) {
      return false;
    }
    accusers.add(accuser);
    double confirmed =
        expected == 0 ? 1 : StrictMath.log(accusers.size()) / StrictMath.log(expected + 1);
    endsMs = beganMs + Math.round(shortestMs * (LONGEST_FACTOR - (LONGEST_FACTOR - 1) * confirmed));
    return true;
  }

  boolean isOver(long nowMs) {
    return nowMs >= endsMs;
  }
}
