package dev.trimaran.cli.output;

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
  private int at;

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
    if (reader.next() >= 0) {
      throw reader.syntaxError();
    }
    return value;
  }

  /**
   * Skips white space and returns the next byte without consuming it, or -1 at the end of the
   * input.
   */
  private int next() {
    while (at < bytes.length) {
      byte b = bytes[at];
      if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
        return b & 0xff;
      }
      at++;
    }
    return -1;
  }

  private @Nullable Object value(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw syntaxError();
    }
    return switch (next()) {
      case '{' -> object(depth);
      case '[' -> array(depth);
      case '"' -> string();
      case 't' -> word("true", true);
      case 'f' -> word("false", false);
      case 'n' -> word("null", null);
      default -> number();
    };
  }

  private Map<String, @Nullable Object> object(int depth) throws IOException {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    at++;
    if (next() == '}') {
      at++;
      return object;
    }
    do {
      if (next() != '"') {
        throw syntaxError();
      }
      String name = string();
      if (next() != ':') {
        throw syntaxError();
      }
      at++;
      object.put(name, value(depth + 1));
    } while (isFollowed('}'));
    return object;
  }

  private List<@Nullable Object> array(int depth) throws IOException {
    List<@Nullable Object> array = new ArrayList<>();
    at++;
    if (next() == ']') {
      at++;
      return array;
    }
    do {
      array.add(value(depth + 1));
    } while (isFollowed(']'));
    return array;
  }

  /** Consumes a comma or the closing bracket, and returns whether it was a comma. */
  private boolean isFollowed(char end) throws IOException {
    int b = next();
    if (b != ',' && b != end) {
      throw syntaxError();
    }
    at++;
    return b == ',';
  }

  private String string() throws IOException {
    int from = ++at;
    boolean ascii = true;
    while (at < bytes.length && bytes[at] != '"') {
      if (bytes[at] == '\\') {
        return escaped(from);
      }
      if (bytes[at] >= 0 && bytes[at] < ' ') {
        throw syntaxError();
      }
      ascii &= bytes[at++] >= 0;
    }
    return end(new String(bytes, from, at - from, ascii ? ISO_8859_1 : UTF_8));
  }

  private String end(String text) throws IOException {
    if (at == bytes.length) {
      throw syntaxError();
    }
    at++;
    return text;
  }

  /** Reads the rest of a string that has an escape at the current position. */
  private String escaped(int from) throws IOException {
    StringBuilder text = new StringBuilder();
    int plain = from;
    while (at < bytes.length && bytes[at] != '"') {
      if (bytes[at] >= 0 && bytes[at] < ' ') {
        throw syntaxError();
      }
      if (bytes[at] == '\\') {
        text.append(new String(bytes, plain, at - plain, UTF_8));
        at++;
        text.append(escape());
        plain = at;
      } else {
        at++;
      }
    }
    return end(text.append(new String(bytes, plain, at - plain, UTF_8)).toString());
  }

  private char escape() throws IOException {
    int b = at < bytes.length ? bytes[at++] : -1;
    return switch (b) {
      case '"', '\\', '/' -> (char) b;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> unit();
      default -> throw syntaxError();
    };
  }

  private char unit() throws IOException {
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      int digit = at < bytes.length ? Character.digit(bytes[at++], 16) : -1;
      if (digit < 0) {
        throw syntaxError();
      }
      unit = unit << 4 | digit;
    }
    return (char) unit;
  }

  private @Nullable Object word(String word, @Nullable Object value) throws IOException {
    for (int i = 0; i < word.length(); i++) {
      if (at == bytes.length || bytes[at] != word.charAt(i)) {
        throw syntaxError();
      }
      at++;
    }
    return value;
  }

  /** Reads a number as a {@link Long} if possible, and otherwise as a {@link BigDecimal}. */
  private Number number() throws IOException {
    int from = at;
    while (at < bytes.length && "+-.0123456789Ee".indexOf(bytes[at]) >= 0) {
      at++;
    }
    String text = new String(bytes, from, at - from, ISO_8859_1);
    if (!text.matches(NUMBER)) {
      throw syntaxError();
    }
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException _) {
      return new BigDecimal(text);
    }
  }

  private IOException syntaxError() {
    return new IOException("not JSON at byte " + at);
  }
}
