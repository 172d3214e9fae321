package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements {@code cjson.decode}. A general-purpose JSON library cannot be used, for two reasons.
 * First, scripts return parse errors to clients, so the error messages must match those of Lua
 * CJSON. Second, Lua strings are bytes, not Unicode text.
 */
final class JsonDecoder {

  /**
   * The characters that may follow a backslash in a JSON string. The character at the same index in
   * {@link #ESCAPED} is the meaning of that escape sequence.
   */
  static final String ESCAPES = "\"\\/bfnrt";

  static final String ESCAPED = "\"\\/\b\f\n\r\t";

  private static final Pattern NUMBER =
      Pattern.compile("-?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?");

  /** The additional number forms that C's {@code strtod} accepts but JSON forbids. */
  private static final Pattern NON_JSON_NUMBER =
      Pattern.compile(
          "[+-]?(?:(?<hex>0x\\p{XDigit}++)|(?<inf>inf(?:inity)?)|(?<nan>nan))|\\+(?=[\\d.])|-?(?=0\\d)",
          Pattern.CASE_INSENSITIVE);

  /**
   * So few digits and their power of ten are exact doubles, whose quotient is rounded correctly.
   */
  private static final int MAX_EXACT_DIGITS = 15;

  private enum Token {
    T_OBJ_BEGIN,
    T_OBJ_END,
    T_ARR_BEGIN,
    T_ARR_END,
    T_COLON,
    T_COMMA,
    T_STRING,
    T_NUMBER,
    T_BOOLEAN,
    T_NULL,
    T_END
  }

  private static final String PUNCTUATION = "{}[]:,";
  private static final List<Token> TOKENS = List.of(Token.values());

  private final Lua lua;
  private final JsonSettings settings;
  private final ByteSink string;
  private String text = "";
  private int position;

  // The start offset of the last token.
  private int begin;

  /** A description of the expected token, for error messages. */
  private String expected = "";

  JsonDecoder(Lua lua, JsonSettings settings) {
    this.lua = lua;
    this.settings = settings;
    string = new ByteSink(lua);
  }

  int decode() {
    if (lua.top() != 1) {
      throw lua.badArgument(1, "expected 1 argument");
    }
    text = new String(lua.stringArgument(1), ISO_8859_1);
    lua.memory().releaseLater(() -> text = "");
    position = 0;
    if (text.length() >= 2 && (text.charAt(0) == 0 || text.charAt(1) == 0)) {
      throw LuaError.of("JSON parser does not support UTF-16 or UTF-32");
    }
    lua.addWork(text.length());
    value(next("value"), 0);
    expect(Token.T_END, next("the end"));
    return 1;
  }

  /**
   * Parses the value that starts with the given token, and leaves it on top of the Lua stack. For a
   * scalar there is nothing to do, because {@link #next} has already pushed it.
   */
  private void value(Token token, int depth) {
    switch (token) {
      case T_OBJ_BEGIN -> object(descend(depth));
      case T_ARR_BEGIN -> array(descend(depth));
      case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> {}
      case T_OBJ_END, T_ARR_END, T_COLON, T_COMMA, T_END -> throw unexpected(token.name());
    }
  }

  private int descend(int depth) {
    if (depth >= settings.decodeDepth || !lua.reserve(4)) {
      throw LuaError.of(
          "Found too many nested data structures (" + (depth + 1) + ") at character " + position);
    }
    lua.newTable(0, 0);
    return depth + 1;
  }

  private void object(int depth) {
    Token token = next("object key string");
    if (token == Token.T_OBJ_END) {
      return;
    }
    while (true) {
      expect(Token.T_STRING, token);
      expect(Token.T_COLON, next("colon"));
      value(next("value"), depth);
      lua.set(-3);
      token = next("comma or object end");
      if (token == Token.T_OBJ_END) {
        return;
      }
      expect(Token.T_COMMA, token);
      token = next("object key string");
    }
  }

  private void array(int depth) {
    Token token = next("value");
    if (token == Token.T_ARR_END) {
      return;
    }
    for (int i = 1; ; i++) {
      value(token, depth);
      lua.checkRoom(0);
      lua.setElement(-2, i);
      token = next("comma or array end");
      if (token == Token.T_ARR_END) {
        return;
      }
      expect(Token.T_COMMA, token);
      token = next("value");
    }
  }

  private void expect(Token wanted, Token token) {
    if (token != wanted) {
      throw unexpected(token.name());
    }
  }

  private LuaError unexpected(String actual) {
    return LuaError.of(
        "Expected " + expected + " but found " + actual + " at character " + (begin + 1));
  }

  /** Reads a token, and pushes it if it is a value. */
  private Token next(String expectation) {
    expected = expectation;
    while (peek() <= ' ' && " \t\n\r".indexOf(peek()) >= 0) {
      position++;
    }
    begin = position;
    int punctuation = PUNCTUATION.indexOf(peek());
    if (punctuation >= 0) {
      position++;
      return TOKENS.get(punctuation);
    }
    if (peek() == 0) {
      return Token.T_END;
    }
    if (peek() == '"') {
      string();
      return Token.T_STRING;
    }
    if (skip("true") || skip("false")) {
      lua.push(text.charAt(begin) == 't');
      return Token.T_BOOLEAN;
    }
    if (skip("null")) {
      lua.pushNull();
      return Token.T_NULL;
    }
    lua.push(number());
    return Token.T_NUMBER;
  }

  private char peek() {
    return position < text.length() ? text.charAt(position) : 0;
  }

  private boolean skip(String word) {
    boolean present = text.startsWith(word, position);
    position += present ? word.length() : 0;
    return present;
  }

  /** Parses a short decimal number directly, and any other token with {@link #generalNumber}. */
  private double number() {
    boolean negative = skip("-");
    int first = position;
    long digits = readDigits(0);
    boolean isPlain = position == first + 1 || (position > first && text.charAt(first) != '0');
    double divisor = 1;
    if (peek() == '.') {
      position++;
      int fraction = position;
      digits = readDigits(digits);
      divisor = Math.pow(10, position - fraction);
    }
    if (!isPlain || position - first > MAX_EXACT_DIGITS || Character.isLetter(peek())) {
      position = begin;
      return generalNumber();
    }
    return negative ? -(digits / divisor) : digits / divisor;
  }

  private long readDigits(long prefix) {
    long value = prefix;
    for (; peek() >= '0' && peek() <= '9'; position++) {
      value = 10 * value + peek() - '0';
    }
    return value;
  }

  private double generalNumber() {
    boolean numeric = peek() == '-' || (peek() >= '0' && peek() <= '9');
    Matcher invalid = NON_JSON_NUMBER.matcher(text).region(position, text.length());
    if (invalid.lookingAt()) {
      if (settings.decodesInvalid != JsonSettings.ON) {
        throw unexpected(numeric ? "invalid number" : "invalid token");
      }
      double sign = peek() == '-' ? -1 : 1;
      if (invalid.group("hex") != null
          || invalid.group("inf") != null
          || invalid.group("nan") != null) {
        position = invalid.end();
        return invalid.group("hex") != null
            ? Double.parseDouble(invalid.group() + "p0")
            : invalid.group("inf") != null ? sign * Double.POSITIVE_INFINITY : Double.NaN;
      }
      position += peek() == '+' ? 1 : 0;
    } else if (!numeric) {
      throw unexpected("invalid token");
    }
    Matcher number = NUMBER.matcher(text).region(position, text.length());
    if (!number.lookingAt()) {
      throw unexpected("invalid number");
    }
    position = number.end();
    return Double.parseDouble(number.group());
  }

  private void string() {
    string.clear();
    for (position++; peek() != '"'; ) {
      if (peek() == 0) {
        begin = position;
        throw unexpected("unexpected end of string");
      }
      if (peek() == '\\') {
        escape();
      } else {
        string.add(text.charAt(position++));
      }
    }
    position++;
    string.push();
  }

  private void escape() {
    if (text.startsWith("\\u", position)) {
      int first = parseUnicodeEscape(position);
      int second =
          first >= 0 && Character.isHighSurrogate((char) first)
              ? parseUnicodeEscape(position + 6)
              : -1;
      boolean pair = second >= 0 && Character.isLowSurrogate((char) second);
      if (first < 0 || (Character.isSurrogate((char) first) && !pair)) {
        begin = position;
        throw unexpected("invalid unicode escape code");
      }
      byte[] bytes =
          Character.toString(pair ? Character.toCodePoint((char) first, (char) second) : first)
              .getBytes(UTF_8);
      string.add(bytes, 0, bytes.length);
      position += pair ? 12 : 6;
      return;
    }
    int escape = position + 1 < text.length() ? ESCAPES.indexOf(text.charAt(position + 1)) : -1;
    if (escape < 0) {
      begin = position;
      throw unexpected("invalid escape code");
    }
    string.add(ESCAPED.charAt(escape));
    position += 2;
  }

  /**
   * Parses the six-character Unicode escape sequence that starts at the index. Returns its UTF-16
   * code unit, or -1 if there is no valid escape sequence.
   */
  private int parseUnicodeEscape(int index) {
    boolean present =
        index + 6 <= text.length()
            && text.startsWith("\\u", index)
            && text.substring(index + 2, index + 6).chars().allMatch(HexFormat::isHexDigit);
    return present ? HexFormat.fromHexDigits(text, index + 2, index + 6) : -1;
  }
}
