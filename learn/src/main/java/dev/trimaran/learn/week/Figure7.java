package dev.trimaran.learn.week;

import java.util.List;

/**
 * The example logs in figure 7 of the Raft paper. Each log is represented by the terms of its
 * entries.
 */
final class Figure7 {

  static final int FOLLOWERS = 6;

  private static final List<String> LOGS =
      List.of("111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333");

  private Figure7() {}

  static long[] leader() {
    return terms("1114455666");
  }

  /**
   * Returns the log of one follower. The values 0 to 5 of {@code which} select the logs (a) to (f)
   * in the figure.
   */
  static long[] follower(int which) {
    return terms(LOGS.get(which));
  }

  private static long[] terms(String digits) {
    return digits.chars().mapToLong(digit -> digit - '0').toArray();
  }
}
