package dev.trimaran.cache.node.shell;

import java.util.HexFormat;
import java.util.OptionalLong;

/** The text of the file that records which cluster a data directory belongs to. */
final class ClusterIdFile {

  static final String NAME = "cluster.id";

  private static final int DIGITS = 16;

  /** The maximum number of unreadable digits with which an ID still identifies the cluster. */
  private static final int MAX_UNREADABLE_DIGITS = 2;

  private ClusterIdFile() {}

  static String format(long id) {
    return HexFormat.of().toHexDigits(id) + "\n";
  }

  /**
   * Reads an ID, taking unreadable digits as 0. The cluster recognizes an ID with a few wrong
   * digits, and then has the file written again.
   *
   * @return the ID, or nothing if too much of the text is unreadable
   */
  static OptionalLong parse(String text) {
    String digits = text.length() == DIGITS + 1 ? text : text.strip();
    long id = 0;
    int unreadable = 0;
    for (int i = 0; i < Math.min(DIGITS, digits.length()); i++) {
      boolean isDigit = HexFormat.isHexDigit(digits.charAt(i));
      id = id << 4 | (isDigit ? HexFormat.fromHexDigit(digits.charAt(i)) : 0);
      unreadable += isDigit ? 0 : 1;
    }
    boolean isComplete = digits.length() == DIGITS || digits.length() == DIGITS + 1;
    return isComplete && unreadable <= MAX_UNREADABLE_DIGITS
        ? OptionalLong.of(id)
        : OptionalLong.empty();
  }
}
