package dev.trimaran.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a line into words as etcdctl does. A word that starts with a quote extends to the matching
 * quote. Text in single quotes is literal, and text in double quotes can contain Go escapes such as
 * \n and \x41. In all other words, quotes and backslashes are ordinary characters, so {"a":1} is
 * left unchanged.
 */
final class ShellWords {

  /** The regular expression for a quoted word. */
  static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*'|`[^`]*`";

  private static final Pattern WORD =
      Pattern.compile("\\s*(" + QUOTED + "|[^\"'`\\s]\\S*)(?=\\s|$)\\s*");

  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:([abfnrtv\\\\\"])|x([0-9a-fA-F]{2})|([0-7]{3})|u([0-9a-fA-F]{4})"
              + "|U([0-9a-fA-F]{8}))");

  private static final String ESCAPE_LETTERS = "abfnrtv\\\"";
  private static final String UNESCAPED = "\u0007\b\f\n\r\t\u000B\\\"";

  private ShellWords() {}

  static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(line.strip());
    int end = 0;
    while (end < word.regionEnd()) {
      if (!word.find(end) || word.start() != end) {
        throw syntaxError(
            "a quote is not closed, or a closing quote is not followed by a space: "
                + line.strip());
      }
      words.add(unquote(word.group(1)));
      end = word.end();
    }
    return words;
  }

  /** Removes the quotes around a word and resolves its escapes. */
  static String unquote(String word) {
    if (word.startsWith("\"")) {
      return unescaped(word.substring(1, word.length() - 1));
    }
    boolean quoted = word.startsWith("'") || word.startsWith("`");
    return quoted ? word.substring(1, word.length() - 1) : word;
  }

  private static String unescaped(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Matcher escape = ESCAPE.matcher(text);
    int end = 0;
    for (int next = text.indexOf('\\'); next >= 0; next = text.indexOf('\\', end)) {
      bytes.writeBytes(text.substring(end, next).getBytes(UTF_8));
      if (!escape.find(next) || escape.start() != next) {
        throw syntaxError(
            text.substring(next, Math.min(next + 2, text.length()))
                + " is not a valid escape; write \\\\ for a backslash, or use single quotes");
      }
      bytes.writeBytes(decodeEscape(escape));
      end = escape.end();
    }
    bytes.writeBytes(text.substring(end).getBytes(UTF_8));
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
    } catch (CharacterCodingException _) {
      throw syntaxError(
          "\""
              + text
              + "\" is not UTF-8; to store binary data, pass it to kv put on standard input");
    }
  }

  private static byte[] decodeEscape(Matcher escape) {
    if (escape.group(1) != null) {
      return new byte[] {(byte) UNESCAPED.charAt(ESCAPE_LETTERS.indexOf(escape.group(1)))};
    }
    if (escape.group(2) != null) {
      return new byte[] {(byte) Integer.parseInt(escape.group(2), 16)};
    }
    if (escape.group(3) != null) {
      return new byte[] {(byte) Integer.parseInt(escape.group(3), 8)};
    }
    String digits = escape.group(4) == null ? escape.group(5) : escape.group(4);
    int codePoint = Integer.parseUnsignedInt(digits, 16);
    if (!Character.isValidCodePoint(codePoint) || (codePoint >= 0xD800 && codePoint < 0xE000)) {
      throw syntaxError(escape.group() + " is not a valid Unicode character");
    }
    return Character.toString(codePoint).getBytes(UTF_8);
  }

  private static TrimaranException syntaxError(String message) {
    return TrimaranException.usage(message, "quote words that contain spaces: \"a value\"");
  }
}
