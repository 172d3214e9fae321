package dev.trimaran.cache.core.model;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** A protocol keyword, such as {@code EX}, that is matched against arguments case-insensitively. */
public final class Word {

  private final byte[] upper;

  private Word(byte[] upper) {
    this.upper = upper;
  }

  /** Creates a keyword from ASCII letters, digits and punctuation. */
  public static Word of(String text) {
    return new Word(text.toUpperCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns whether the bytes equal this keyword, ignoring case. */
  public boolean matches(byte[] array, int offset, int length) {
    if (length != upper.length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (upper(array[offset + i]) != upper[i]) {
        return false;
      }
    }
    return true;
  }

  /** Converts an ASCII letter to uppercase, and returns any other byte unchanged. */
  public static byte upper(byte letter) {
    return letter >= 'a' && letter <= 'z' ? (byte) (letter - ('a' - 'A')) : letter;
  }

  @Override
  public String toString() {
    return new String(upper, StandardCharsets.US_ASCII);
  }
}
