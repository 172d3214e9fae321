package dev.trimaran.cache.core.commands.scan;

import dev.trimaran.cache.core.store.packed.View;

/**
 * Glob-style matching on bytes, as used by {@code KEYS} and {@code SCAN}. Supports {@code *},
 * {@code ?}, {@code [a-z]}, {@code [^a]}, and backslash escapes. A star first matches as few bytes
 * as possible. If the rest of the pattern then fails to match, the matcher backtracks and lets the
 * star match one more byte. It backtracks only to the most recent star, so the running time is
 * bounded by the product of the pattern length and the text length.
 */
public final class Pattern {

  private final byte[] pattern;
  private final int end;
  private int at;

  private Pattern(View pattern) {
    this.pattern = pattern.array();
    at = pattern.offset();
    end = at + pattern.length();
  }

  /**
   * Returns whether the pattern matches the whole text. An empty pattern matches only an empty
   * text.
   */
  public static boolean matches(View pattern, View text) {
    if (text.length() == 0) {
      return pattern.length() == 0;
    }
    // Most patterns start with a literal prefix, which rejects most texts.
    int prefix = 0;
    int maxPrefix = Math.min(pattern.length(), text.length());
    while (prefix < maxPrefix && isLiteral(pattern.array()[pattern.offset() + prefix])) {
      if (pattern.array()[pattern.offset() + prefix] != text.array()[text.offset() + prefix]) {
        return false;
      }
      prefix++;
    }
    return new Pattern(pattern).matchesAfter(prefix, text);
  }

  private static boolean isLiteral(byte letter) {
    return letter != '*' && letter != '?' && letter != '[' && letter != '\\';
  }

  private boolean matchesAfter(int prefix, View text) {
    at += prefix;
    int textEnd = text.offset() + text.length();
    int textAt = text.offset() + prefix;
    int afterStar = -1;
    int retry = 0;
    while (textAt < textEnd) {
      if (at < end && pattern[at] == '*') {
        at++;
        if (at == end) {
          return true;
        }
        afterStar = at;
        retry = textAt;
      } else if (at < end && accepts(text.array()[textAt])) {
        textAt++;
      } else if (afterStar >= 0) {
        at = afterStar;
        retry = nextCandidate(text.array(), retry + 1, textEnd);
        textAt = retry;
      } else {
        return false;
      }
    }
    while (at < end && pattern[at] == '*') {
      at++;
    }
    return at == end;
  }

  /** If the next pattern element is a literal byte, skips the text up to that byte. */
  private int nextCandidate(byte[] text, int from, int textEnd) {
    byte wanted = pattern[at];
    boolean skips = isLiteral(wanted);
    int textAt = from;
    while (skips && textAt < textEnd && text[textAt] != wanted) {
      textAt++;
    }
    return textAt;
  }

  /**
   * Consumes the next pattern element, which must not be a star. Returns whether that element
   * matches the byte.
   */
  private boolean accepts(byte letter) {
    byte first = pattern[at];
    if (first == '[') {
      at++;
      return classAccepts(letter);
    }
    if (first == '\\' && at + 1 < end) {
      at++;
      first = pattern[at];
      at++;
      return first == letter;
    }
    at++;
    return first == '?' || first == letter;
  }

  private boolean classAccepts(byte letter) {
    boolean negated = at < end && pattern[at] == '^';
    if (negated) {
      at++;
    }
    boolean found = false;
    for (; at < end && pattern[at] != ']'; at++) {
      if (pattern[at] == '\\' && at + 1 < end) {
        at++;
        found |= pattern[at] == letter;
      } else if (at + 2 < end && pattern[at + 1] == '-') {
        int one = pattern[at] & 0xFF;
        int other = pattern[at + 2] & 0xFF;
        int value = letter & 0xFF;
        found |= value >= Math.min(one, other) && value <= Math.max(one, other);
        at += 2;
      } else {
        found |= pattern[at] == letter;
      }
    }
    if (at < end) {
      at++;
    }
    return found != negated;
  }
}
