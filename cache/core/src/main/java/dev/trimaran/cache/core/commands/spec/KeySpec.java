package dev.trimaran.cache.core.commands.spec;

/**
 * Describes where a command's keys are among its arguments, and how the command accesses them.
 *
 * @param at the index of the first key, or of the key count if {@code counted} is true; 0 if the
 *     position can be found only by parsing the whole request
 * @param last the index of the last key; a negative value counts from the end
 * @param step the distance between consecutive keys
 * @param counted whether the keys are preceded by their count
 * @param keyword the keyword that precedes the keys, or an empty string if there is none; the
 *     search for the keyword starts at index {@code at}
 */
public record KeySpec(int at, int last, int step, boolean counted, String keyword, KeyUse use) {

  /** Describes a single key. */
  public static KeySpec at(int index, KeyUse use) {
    return range(index, index, 1, use);
  }

  /** Describes the keys in a range of indexes. */
  public static KeySpec range(int first, int last, int step, KeyUse use) {
    return new KeySpec(first, last, step, false, "", use);
  }

  /**
   * Describes a list of keys that is preceded by the number of keys. That number is the argument at
   * {@code index}.
   */
  public static KeySpec counted(int index, KeyUse use) {
    return new KeySpec(index, 0, 1, true, "", use);
  }

  /** Like {@link #counted}, but each key is followed by a value. */
  public static KeySpec countedPairs(int index, KeyUse use) {
    return new KeySpec(index, 0, 2, true, "", use);
  }

  /** Describes an optional key that directly follows a keyword. */
  public static KeySpec option(String keyword, int earliest, KeyUse use) {
    return new KeySpec(earliest, earliest, 1, false, keyword, use);
  }

  /**
   * Describes keys that come after a keyword. The keys are the first half of the remaining
   * arguments, as in {@code XREAD STREAMS key1 key2 id1 id2}.
   */
  public static KeySpec after(String keyword, int earliest, KeyUse use) {
    return new KeySpec(earliest, -1, 1, false, keyword, use);
  }

  /**
   * Describes keys that have no fixed position, because their names come from options or from
   * stored values.
   */
  public static KeySpec anywhere(KeyUse use) {
    return new KeySpec(0, 0, 0, false, "", use);
  }

  /** Returns whether the key positions are independent of the request's options. */
  boolean isIndependentOfOptions() {
    return at > 0 && keyword.isEmpty() && use != KeyUse.BY_OPTIONS;
  }

  boolean isRange() {
    return at > 0 && keyword.isEmpty() && !counted;
  }
}
