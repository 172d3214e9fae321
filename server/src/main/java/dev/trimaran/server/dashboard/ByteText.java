package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.node.model.ReadMeter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data browser's text forms of keys and values, which may contain any bytes.
 *
 * <p>A key is written as UTF-8 text with one escape sequence, {@code \xNN}. The notation is
 * reversible, so every listed key can be typed into a form or put into a URL.
 */
final class ByteText {

  /** The length of the longest key that the browser can open. Its escaped form must fit a URL. */
  static final int MAX_KEY_BYTES = 4 << 10;

  /** The number of bytes of a value that a list shows. */
  static final int MAX_PREVIEW_BYTES = 200;

  /** The number of bytes of a value that is shown after the user has opened it. */
  static final int MAX_VALUE_BYTES = 64 << 10;

  private static final int SEARCH_WINDOW_BYTES = 16 << 10;

  /** Stands for the empty key, which the cache allows but a URL parameter cannot express. */
  private static final String EMPTY_KEY = "\\x";

  private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

  /** Invisible characters, a leading space, and a backslash that would start an escape. */
  private static final Pattern NEEDS_ESCAPE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]|^\\p{Zs}|\\\\(?=x\\p{XDigit}{2})");

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\r]]");
  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

  private ByteText() {}

  /** Counts a short text of the response, with the objects around it, against the request. */
  static String counted(String text) {
    ReadMeter.reserve(256 + 2L * text.length());
    return text;
  }

  static String escape(byte[] key) {
    // A byte may become four characters, in buffers that double.
    long bufferBytes = 32L * key.length;
    ReadMeter.reserve(bufferBytes);
    var text = new StringBuilder();
    ByteBuffer in = ByteBuffer.wrap(key);
    CharBuffer valid = CharBuffer.allocate(key.length);
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (in.hasRemaining()) {
      boolean isMalformed = decoder.decode(in, valid.clear(), true).isError();
      text.append(
          NEEDS_ESCAPE
              .matcher(valid.flip())
              .replaceAll(
                  found -> Matcher.quoteReplacement(ESCAPES.formatHex(utf8(found.group())))));
      if (isMalformed) {
        text.append(ESCAPES.formatHex(new byte[] {in.get()}));
      }
    }
    ReadMeter.release(bufferBytes);
    if (EMPTY_KEY.contentEquals(text)) {
      return "\\x5cx";
    }
    return text.isEmpty() ? EMPTY_KEY : counted(text.toString());
  }

  static byte[] unescape(String text) {
    if (text.equals(EMPTY_KEY)) {
      return new byte[0];
    }
    var bytes = new ByteArrayOutputStream();
    int end = 0;
    for (Matcher escape = ESCAPE.matcher(text); escape.find(); end = escape.end()) {
      bytes.writeBytes(utf8(text.substring(end, escape.start())));
      bytes.write(HexFormat.fromHexDigits(escape.group(1)));
    }
    bytes.writeBytes(utf8(text.substring(end)));
    return bytes.toByteArray();
  }

  /** Returns the JSON fields of a listed key. A key that is too long to open is abbreviated. */
  static Map<String, Object> key(byte[] key) {
    return key.length <= MAX_KEY_BYTES
        ? Map.of("key", escape(key))
        : Map.of("key", escape(Arrays.copyOf(key, MAX_PREVIEW_BYTES)), "keyTooLong", true);
  }

  static Map<String, Object> value(byte[] value, int maxBytes) {
    return value(value, value.length, maxBytes);
  }

  /**
   * Returns the JSON form of a value: its size, and its first bytes as either text or hexadecimal.
   *
   * @param head the value, or at least its first {@code maxBytes} bytes
   * @param size the length of the whole value
   */
  static Map<String, Object> value(byte[] head, long size, int maxBytes) {
    int length = Math.min(head.length, maxBytes);
    boolean truncated = length < size;
    CharBuffer text = CharBuffer.allocate(length);
    // Truncation may split a character, which does not make the value binary.
    boolean isText =
        !UTF_8.newDecoder().decode(ByteBuffer.wrap(head, 0, length), text, !truncated).isError()
            && !CONTROL.matcher(text.flip()).find();
    String shown = isText ? text.toString() : HexFormat.of().formatHex(head, 0, length);
    return Map.of("size", size, "truncated", truncated, isText ? "text" : "hex", counted(shown));
  }

  /** Returns a test for whether bytes contain {@code part}. */
  static Predicate<byte[]> containing(byte[] part) {
    String wanted = new String(part, ISO_8859_1);
    return bytes -> {
      // Overlapping windows avoid a copy of a large event.
      for (int from = 0; from < bytes.length && !wanted.isEmpty(); from += SEARCH_WINDOW_BYTES) {
        int length = Math.min(bytes.length - from, SEARCH_WINDOW_BYTES + part.length);
        if (new String(bytes, from, length, ISO_8859_1).contains(wanted)) {
          return true;
        }
      }
      return wanted.isEmpty();
    };
  }

  static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }
}
