package dev.trimaran.cache.cluster.gossip;

import java.util.ArrayList;
import java.util.List;

/**
 * The timer within which a suspect must refute (Lifeguard's local health aware suspicion). It
 * starts long and shrinks with each other member whose own probe has also failed:
 *
 * <pre>
 *   timeout = max - (max - min) * log(confirmations + 1) / log(CONFIRMATIONS + 1)
 * </pre>
 *
 * <p>With a minimum of 4 s, the timeout is 24 s without confirmation, 11.4 s with one, and 4 s with
 * two. A crashed member is therefore declared dead quickly, but a single faulty accuser has little
 * effect.
 */
final class Suspicion {

  /**
   * How many independent confirmations reduce the timeout to its minimum (K in Lifeguard). A higher
   * value tolerates more faulty accusers but detects crashes later. A cluster with too few members
   * to confirm uses the minimum from the start.
   */
  private static final int CONFIRMATIONS = 2;

  /**
   * The ratio of the maximum timeout to the minimum (beta in Lifeguard). A higher value gives a
   * wrongly accused member more time, but delays detection when no other member confirms.
   */
  private static final int MAX_TIMEOUT_FACTOR = 6;

  private final long startedMs;
  private final long minTimeoutMs;
  private final int expected;

  /** The first accuser and at most {@link #expected} others, without duplicates. */
  private final List<Integer> accusers = new ArrayList<>();

  private long expiresMs;

  /**
   * Starts the timer.
   *
   * @param members the number of members that are not dead, including the suspect and the accuser
   */
  Suspicion(int accuser, long startedMs, long minTimeoutMs, int members) {
    this.startedMs = startedMs;
    this.minTimeoutMs = minTimeoutMs;
    expected = members - 2 < CONFIRMATIONS ? 0 : CONFIRMATIONS;
    confirm(accuser);
  }

  /** Records an accuser, and returns whether this has shortened the timeout. */
  boolean confirm(int accuser) {
    if (accusers.size() > expected || accusers.contains(accuser)) {
      return false;
    }
    accusers.add(accuser);
    double confirmed =
        expected == 0 ? 1 : StrictMath.log(accusers.size()) / StrictMath.log(expected + 1);
    expiresMs =
        startedMs
            + Math.round(
                minTimeoutMs * (MAX_TIMEOUT_FACTOR - (MAX_TIMEOUT_FACTOR - 1) * confirmed));
    return true;
  }

  boolean isOver(long nowMs) {
    return nowMs >= expiresMs;
  }
}
