package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Strict conversion of strings to UTF-8. */
public final class Utf8 {
  private Utf8() {}

  /** Returns whether every surrogate in a string is part of a pair. */
  public static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (Character.isSurrogate(next)
          && (++i == text.length() || !Character.isSurrogatePair(next, text.charAt(i)))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Encodes a string. The JDK replaces an unpaired surrogate with a question mark, which would
   * merge two keys, so this method throws an {@link IllegalArgumentException} instead.
   */
  public static byte[] encode(String text) {
    if (!isWellFormed(text)) {
      throw new IllegalArgumentException(
          "the string contains an unpaired surrogate, which UTF-8 cannot represent");
    }
    return text.getBytes(UTF_8);
  }
}
