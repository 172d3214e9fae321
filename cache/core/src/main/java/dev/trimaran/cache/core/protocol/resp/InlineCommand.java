package dev.trimaran.cache.core.protocol.resp;

import dev.trimaran.cache.core.model.Arguments;

/**
 * Splits an inline command (a request sent as one line of plain text) into words. Quoting works as
 * in Redis's {@code sdssplitargs} function, which resembles a Unix shell. Double quotes support the
 * escapes {@code \n \r \t \b \a \xHH}, and a backslash before any other byte yields that byte.
 * Single quotes support only {@code \'}. A quote may open in the middle of a word, but a closing
 * quote must be followed by a space or the end of the line. A zero byte ends the line.
 */
public final class InlineCommand {

  private final byte[] array;
  private final int end;
  private int at;
  private int writeAt;

  private InlineCommand(byte[] array, int start, int end) {
    this.array = array;
    this.at = start;
    this.end = end;
  }

  /**
   * Adds the words in {@code array[start, end)} to {@code words}. Escape sequences are decoded in
   * place, which is safe because decoding never makes a word longer. Returns false if the quotes
   * are unbalanced.
   */
  public static boolean split(byte[] array, int start, int end, Arguments words) {
    return new InlineCommand(array, start, end).readWords(words);
  }

  private boolean readWords(Arguments words) {
    while (true) {
      while (isSpace(peek())) {
        at++;
      }
      if (peek() == 0) {
        return true;
      }
      int begin = at;
      writeAt = at;
      if (!readWord()) {
        return false;
      }
      words.add(begin, writeAt - begin);
    }
  }

  /** Returns the current byte, or 0 at the end. */
  private int peek() {
    return at < end ? array[at] : 0;
  }

  private int peek(int ahead) {
    return at + ahead < end ? array[at + ahead] : 0;
  }

  private boolean readWord() {
    while (true) {
      int next = peek();
      switch (next) {
        case 0, ' ', '\n', '\r', '\t' -> {
          return true;
        }
        case '"', '\'' -> {
          at++;
          if (!(next == '"' ? doubleQuoted() : singleQuoted())) {
            return false;
          }
          return true;
        }
        default -> emit(1, next);
      }
    }
  }

  private boolean doubleQuoted() {
    while (true) {
      int next = peek();
      if (next == 0) {
        return false;
      }
      if (next == '"') {
        return closeQuote();
      }
      if (next == '\\' && peek(1) == 'x' && hex(peek(2)) >= 0 && hex(peek(3)) >= 0) {
        emit(4, hex(peek(2)) * 16 + hex(peek(3)));
      } else if (next == '\\' && peek(1) != 0) {
        emit(2, escaped(peek(1)));
      } else {
        emit(1, next);
      }
    }
  }

  private boolean singleQuoted() {
    while (true) {
      int next = peek();
      if (next == 0) {
        return false;
      }
      if (next == '\'') {
        return closeQuote();
      }
      if (next == '\\' && peek(1) == '\'') {
        emit(2, '\'');
      } else {
        emit(1, next);
      }
    }
  }

  /** Consumes a closing quote, and returns whether a space or the end of the line follows. */
  private boolean closeQuote() {
    at++;
    return peek() == 0 || isSpace(peek());
  }

  private void emit(int read, int written) {
    array[writeAt++] = (byte) written;
    at += read;
  }

  private static boolean isSpace(int letter) {
    return letter == ' ' || letter >= '\t' && letter <= '\r';
  }

  private static int escaped(int letter) {
    return switch (letter) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'a' -> 7;
      default -> letter;
    };
  }

  private static int hex(int letter) {
    return letter < 0 ? -1 : Character.digit(letter, 16);
  }
}
