package dev.trimaran.events.core.model;

/** Estimates of the memory of strings, for a JVM with compressed references. */
public final class TextSizes {

  /** A string and its array, without the characters. */
  public static final int STRING_BYTES = 48;

  private TextSizes() {}

  public static long of(String text) {
    return STRING_BYTES + (isAscii(text) ? 1L : 2L) * text.length();
  }

  /** Returns an upper bound for the length in UTF-8, which is exact for ASCII. */
  public static long ofUtf8(String text) {
    return (isAscii(text) ? 1L : 3L) * text.length();
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0x7f) {
        return false;
      }
    }
    return true;
  }
}
