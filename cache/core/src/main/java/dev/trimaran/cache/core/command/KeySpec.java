package dev.trimaran.cache.core.command;

/**
 * Where a command has keys among its arguments, and what it does to them.
 *
 * @param at the index of the first, or of their number; 0 where it depends on the whole request
 * @param last the index of the last; negative counts from the end
 * @param step from one to the next
 * @param counted whether their number stands before them
 * @param keyword the word that they follow, which is at {@code at} or later; empty for none
 */
public record KeySpec(int at, int last, int step, boolean counted, String keyword, KeyUse use) {

  /** One key. */
  public static KeySpec at(int index, KeyUse use) {
    return range(index, index, 1, use);
  }

  /** Keys from one index to another. */
  public static KeySpec range(int first, int last, int step, KeyUse use) {
    return new KeySpec(first, last, step, false, "", use);
  }

  /** The argument at that index is the number of keys, which follow it. */
  public static KeySpec counted(int index, KeyUse use) {
    return new KeySpec(index, 0, 1, true, "", use);
  }

  /** Keys that follow a keyword, and are followed by one more argument for each of them. */
  public static KeySpec after(String keyword, int earliest, KeyUse use) {
    return new KeySpec(earliest, -1, 1, false, keyword, use);
  }

  /** Keys that options name, or values. */
  public static KeySpec anywhere(KeyUse use) {
    return new KeySpec(0, 0, 0, false, "", use);
  }

  /** Whether the positions of the keys do not depend on the options of the request. */
  boolean isComplete() {
    return at > 0 && keyword.isEmpty() && use != KeyUse.BY_OPTIONS;
  }

  boolean isRange() {
    return at > 0 && keyword.isEmpty() && !counted;
  }
}
