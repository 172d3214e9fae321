package dev.trimaran.learn.week;

import java.util.List;

/** The logs of figure 7 in the Raft paper, as the term of each entry. */
final class Figure7 {

  static final int FOLLOWERS = 6;

  private static final List<String> LOGS =
      List.of("111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333");

  private Figure7() {}

  static long[] leader() {
    return terms("1114455666");
  }

  /** Returns a follower's log, from 0 for log (a) to 5 for log (f). */
  static long[] follower(int which) {
    return terms(LOGS.get(which));
  }

  private static long[] terms(String digits) {
    return digits.chars().mapToLong(digit -> digit - '0').toArray();
  }
}
