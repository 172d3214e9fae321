package dev.trimaran.admin.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a JSON document (RFC 8259) into a tree of maps, lists, strings, numbers, booleans and
 * null. No JSON library is used, because loading a library would account for half of a subcommand's
 * run time.
 */
public final class JsonReader {

  private static final int MAX_DEPTH = 200;
  private static final String NUMBER = "-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?";

  private final byte[] bytes;
  private int position;

  private JsonReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Parses UTF-8 bytes that contain exactly one JSON document.
   *
   * @throws IOException if the input is not valid JSON
   */
  public static @Nullable Object read(byte[] utf8) throws IOException {
    JsonReader reader = new JsonReader(utf8);
    Object value = reader.value(0);
    if (reader.peek() >= 0) {
      throw reader.syntaxError();
    }
    return value;
  }

  /**
   * Skips white space and returns the next byte without consuming it, or -1 at the end of the
   * input.
   */
  private int peek() {
    while (position < bytes.length) {
      byte b = bytes[position];
      if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
        return b & 0xff;
      }
      position++;
    }
    return -1;
  }

  private @Nullable Object value(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw syntaxError();
    }
    return switch (peek()) {
      case '{' -> object(depth);
      case '[' -> array(depth);
      case '"' -> string();
      case 't' -> literal("true", true);
      case 'f' -> literal("false", false);
      case 'n' -> literal("null", null);
      default -> number();
    };
  }

  private Map<String, @Nullable Object> object(int depth) throws IOException {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    position++;
    if (peek() == '}') {
      position++;
      return object;
    }
    do {
      if (peek() != '"') {
        throw syntaxError();
      }
      String name = string();
      if (peek() != ':') {
        throw syntaxError();
      }
      position++;
      object.put(name, value(depth + 1));
    } while (consumeSeparator('}'));
    return object;
  }

  private List<@Nullable Object> array(int depth) throws IOException {
    List<@Nullable Object> array = new ArrayList<>();
    position++;
    if (peek() == ']') {
      position++;
      return array;
    }
    do {
      array.add(value(depth + 1));
    } while (consumeSeparator(']'));
    return array;
  }

  /** Consumes a comma or the closing bracket, and returns whether it was a comma. */
  private boolean consumeSeparator(char end) throws IOException {
    int b = peek();
    if (b != ',' && b != end) {
      throw syntaxError();
    }
    position++;
    return b == ',';
  }

  private String string() throws IOException {
    int from = ++position;
    boolean ascii = true;
    while (position < bytes.length && bytes[position] != '"') {
      if (bytes[position] == '\\') {
        return readEscapedString(from);
      }
      if (bytes[position] >= 0 && bytes[position] < ' ') {
        throw syntaxError();
      }
      ascii &= bytes[position++] >= 0;
    }
    return end(new String(bytes, from, position - from, ascii ? ISO_8859_1 : UTF_8));
  }

  private String end(String text) throws IOException {
    if (position == bytes.length) {
      throw syntaxError();
    }
    position++;
    return text;
  }

  /**
   * Reads a string that starts at {@code from} and has an escape sequence at the current position.
   */
  private String readEscapedString(int from) throws IOException {
    StringBuilder text = new StringBuilder();
    int plain = from;
    while (position < bytes.length && bytes[position] != '"') {
      if (bytes[position] >= 0 && bytes[position] < ' ') {
        throw syntaxError();
      }
      if (bytes[position] == '\\') {
        text.append(new String(bytes, plain, position - plain, UTF_8));
        position++;
        text.append(escape());
        plain = position;
      } else {
        position++;
      }
    }
    return end(text.append(new String(bytes, plain, position - plain, UTF_8)).toString());
  }

  private char escape() throws IOException {
    int b = position < bytes.length ? bytes[position++] : -1;
    return switch (b) {
      case '"', '\\', '/' -> (char) b;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> codeUnit();
      default -> throw syntaxError();
    };
  }

  private char codeUnit() throws IOException {
    int codeUnit = 0;
    for (int i = 0; i < 4; i++) {
      int digit = position < bytes.length ? Character.digit(bytes[position++], 16) : -1;
      if (digit < 0) {
        throw syntaxError();
      }
      codeUnit = codeUnit << 4 | digit;
    }
    return (char) codeUnit;
  }

  private @Nullable Object literal(String literal, @Nullable Object value) throws IOException {
    for (int i = 0; i < literal.length(); i++) {
      if (position == bytes.length || bytes[position] != literal.charAt(i)) {
        throw syntaxError();
      }
      position++;
    }
    return value;
  }

  /** Reads a number as a {@link Long} if possible, and otherwise as a {@link BigDecimal}. */
  private Number number() throws IOException {
    int from = position;
    while (position < bytes.length && "+-.0123456789Ee".indexOf(bytes[position]) >= 0) {
      position++;
    }
    String text = new String(bytes, from, position - from, ISO_8859_1);
    if (!text.matches(NUMBER)) {
      throw syntaxError();
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException ignored) {
      return new BigDecimal(text);
    }
  }

  private IOException syntaxError() {
    return new IOException("not JSON at byte " + position);
  }
}
