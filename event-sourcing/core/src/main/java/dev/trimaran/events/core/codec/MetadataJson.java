package dev.trimaran.events.core.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.model.StreamMetadata;

/**
 * Extracts a stream's retention limits ({@code $maxCount}, {@code $maxAge} and {@code $tb}) from
 * the top level of its metadata, which is a JSON object (RFC 8259). A malformed value is treated as
 * missing. This class cannot reject the metadata, because it is parsed only after it has been
 * committed to the log.
 */
public final class MetadataJson {

  private static final int MAX_DEPTH = 64;

  /** Strings are cut off at this length, which is greater than that of every key of interest. */
  private static final int MAX_STRING_LENGTH = 16;

  private final String text;
  private int offset;

  private MetadataJson(String text) {
    this.text = text;
  }

  /** Reads the retention limits from a stream's JSON metadata. */
  public static StreamMetadata read(byte[] json) {
    try {
      return new MetadataJson(new String(json, UTF_8)).object();
    } catch (IllegalStateException e) {
      return StreamMetadata.NONE;
    }
  }

  /** Returns a JSON object that contains only the retention limits of the given metadata. */
  static byte[] limits(byte[] json) {
    StreamMetadata limits = read(json);
    var out = new StringBuilder("{");
    put(out, "$maxCount", limits.maxCount());
    put(out, "$maxAge", limits.maxAgeSeconds());
    put(out, "$tb", limits.truncateBefore());
    return out.append('}').toString().getBytes(UTF_8);
  }

  private static void put(StringBuilder out, String key, long value) {
    if (value != 0) {
      out.append(out.length() > 1 ? "," : "").append('"').append(key).append("\":").append(value);
    }
  }

  private StreamMetadata object() {
    long maxCount = 0;
    long maxAge = 0;
    long truncateBefore = 0;
    expect('{');
    if (peek() == '}') {
      return StreamMetadata.NONE;
    }
    while (true) {
      String key = string();
      expect(':');
      long value = value(0);
      switch (key) {
        case "$maxCount" -> maxCount = Math.max(0, value);
        case "$maxAge" -> maxAge = Math.max(0, value);
        case "$tb" -> truncateBefore = Math.max(0, value);
        default -> {
          // Other keys, such as ACLs and user-defined keys, do not affect how commands are applied.
        }
      }
      if (peek() == '}') {
        return new StreamMetadata(maxCount, maxAge, truncateBefore);
      }
      expect(',');
    }
  }

  /** Consumes a JSON value. Returns the value if it is an integer, and 0 otherwise. */
  private long value(int depth) {
    if (depth > MAX_DEPTH) {
      throw malformed();
    }
    char first = peek();
    switch (first) {
      case '"' -> string();
      case '{', '[' -> nested(first == '{', depth);
      default -> {
        return scalar();
      }
    }
    return 0;
  }

  private void nested(boolean object, int depth) {
    char close = object ? '}' : ']';
    offset++;
    if (peek() == close) {
      offset++;
      return;
    }
    while (true) {
      if (object) {
        string();
        expect(':');
      }
      value(depth + 1);
      if (peek() == close) {
        offset++;
        return;
      }
      expect(',');
    }
  }

  private long scalar() {
    int from = offset;
    while (offset < text.length() && ",}] \t\r\n".indexOf(text.charAt(offset)) < 0) {
      offset++;
    }
    String token = text.substring(from, offset);
    if (token.isEmpty()) {
      throw malformed();
    }
    try {
      return Long.parseLong(token);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private String string() {
    expect('"');
    var out = new StringBuilder();
    while (true) {
      char c = next();
      if (c == '"') {
        return out.toString();
      }
      char decoded = c == '\\' ? escaped() : c;
      if (out.length() < MAX_STRING_LENGTH) {
        out.append(decoded);
      }
    }
  }

  private char escaped() {
    char c = next();
    return switch (c) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> unicode();
      default -> c;
    };
  }

  private char unicode() {
    if (offset + 4 > text.length()) {
      throw malformed();
    }
    int code = 0;
    for (int i = 0; i < 4; i++) {
      int digit = Character.digit(next(), 16);
      if (digit < 0) {
        throw malformed();
      }
      code = code << 4 | digit;
    }
    return (char) code;
  }

  private void expect(char expected) {
    if (peek() != expected) {
      throw malformed();
    }
    offset++;
  }

  /** Skips whitespace and returns the next character without consuming it. */
  private char peek() {
    while (offset < text.length() && " \t\r\n".indexOf(text.charAt(offset)) >= 0) {
      offset++;
    }
    if (offset == text.length()) {
      throw malformed();
    }
    return text.charAt(offset);
  }

  private char next() {
    if (offset == text.length()) {
      throw malformed();
    }
    return text.charAt(offset++);
  }

  private static IllegalStateException malformed() {
    return new IllegalStateException("not a JSON object");
  }
}
