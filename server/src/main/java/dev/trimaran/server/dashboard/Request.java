package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.server.http.BlockingExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** One dashboard request and its response. */
final class Request {

  static final JsonMapper JSON = JsonMapper.shared();

  /** The maximum number of bytes of a value that the dashboard displays. */
  static final int MAX_DISPLAYED_BYTES = 8 << 10;

  static final int MAX_BODY_BYTES = 1 << 20;

  private static final long TIMEOUT_SECONDS = 10;
  private static final long MAX_TTL_SECONDS = TimeUnit.DAYS.toSeconds(36_525);

  private final BlockingExchange exchange;
  private final Map<String, String> fields = new HashMap<>();

  /** Reads the request's fields from its query string or its JSON body. */
  Request(BlockingExchange exchange) throws RejectedRequestException {
    this.exchange = exchange;
    try {
      if (exchange.method().equals("POST")) {
        readBody();
      } else if (!exchange.query().isEmpty()) {
        for (String pair : exchange.query().split("&", -1)) {
          String[] parts = pair.split("=", 2);
          fields.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
      }
    } catch (JacksonException | IllegalArgumentException e) {
      throw new RejectedRequestException(400, "the request cannot be read: " + e.getMessage());
    }
  }

  /** Returns the heap for reading a request's fields, and for converting them into a write. */
  static long inputBytes(BlockingExchange exchange) {
    int body = exchange.body().length;
    return 32L * exchange.query().length() + (body > MAX_BODY_BYTES ? 0 : 12L * body);
  }

  /**
   * Returns the part of {@link #inputBytes} that only the parser needed. Its buffers grow with the
   * longest field.
   */
  long parserBytes() {
    return 4L * fields.values().stream().mapToInt(String::length).max().orElse(0);
  }

  private void readBody() throws RejectedRequestException {
    byte[] body = exchange.body();
    if (body.length > MAX_BODY_BYTES) {
      throw new RejectedRequestException(
          413, "the dashboard accepts at most 1 MiB; use the trimaran CLI for larger values");
    }
    fields.putAll(JsonFields.ofRequest(body));
  }

  /** Returns a field's value, or an empty string if the field is missing. */
  String text(String name) {
    return fields.getOrDefault(name, "");
  }

  long number(String name, long defaultValue) throws RejectedRequestException {
    return number(name, text(name), defaultValue);
  }

  static long number(String name, String text, long defaultValue) throws RejectedRequestException {
    try {
      long number = text.isEmpty() ? defaultValue : Long.parseLong(text);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Rejected below, like a negative number.
    }
    throw new RejectedRequestException(
        400, name + " is '" + text + "'; expected a non-negative integer");
  }

  /** Returns a field that is written in the notation of {@link ByteText#escape}. */
  byte[] bytes(String name) {
    return ByteText.unescape(text(name));
  }

  /** Like {@link #bytes}, for a required field. */
  byte[] name(String name) throws RejectedRequestException {
    if (text(name).isBlank()) {
      throw new RejectedRequestException(
          400, "a " + name + " is required; to name it with spaces only, write a space as \\x20");
    }
    return bytes(name);
  }

  /** Returns the required field {@code key}. */
  byte[] key() throws RejectedRequestException {
    byte[] key = name("key");
    if (key.length > ByteText.MAX_KEY_BYTES) {
      throw new RejectedRequestException(
          400, "the dashboard accepts keys of at most 4 KiB; use the trimaran CLI for longer keys");
    }
    return key;
  }

  /** Returns the field {@code value}, whose {@code encoding} is text (the default) or hex. */
  byte[] value() throws RejectedRequestException {
    try {
      return switch (text("encoding")) {
        case "", "text" -> text("value").getBytes(UTF_8);
        case "hex" -> HexFormat.of().parseHex(text("value").replaceAll("\\s", ""));
        default ->
            throw new RejectedRequestException(
                400, "the encoding is '" + text("encoding") + "'; expected text or hex");
      };
    } catch (IllegalArgumentException e) {
      throw new RejectedRequestException(
          400, "the value is not hexadecimal; enter two digits for each byte, such as 00 ff 1a");
    }
  }

  /** Returns the field {@code ttlSeconds}, or 0 if it is missing. */
  long ttlSeconds() throws RejectedRequestException {
    long seconds = number("ttlSeconds", 0);
    if (!text("ttlSeconds").isEmpty() && (seconds == 0 || seconds > MAX_TTL_SECONDS)) {
      throw new RejectedRequestException(
          400, "the TTL must be between 1 second and 100 years; leave it empty for no TTL");
    }
    return seconds;
  }

  /** Starts a response of unknown length. */
  OutputStream stream(String contentType) throws IOException {
    return exchange.stream(contentType);
  }

  /** Returns whether the request arrived over TLS. */
  boolean isEncrypted() {
    return exchange.isEncrypted();
  }

  /**
   * Returns the beginning of a value as text. A byte that is not valid UTF-8 is shown as {@code
   * \xNN}.
   */
  static String toDisplayText(byte[] bytes) {
    return toDisplayText(bytes, bytes.length);
  }

  /** Returns the display text of a value of {@code size} bytes that starts with {@code bytes}. */
  static String toDisplayText(byte[] bytes, long size) {
    ByteBuffer in = ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, MAX_DISPLAYED_BYTES));
    CharBuffer out = CharBuffer.allocate(in.remaining() * "\\xNN".length());
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (decoder.decode(in, out, true).isError()) {
      out.put("\\x").put(HexFormat.of().toHexDigits(in.get()));
    }
    String text = ByteText.counted(out.flip().toString());
    return size > MAX_DISPLAYED_BYTES ? text + "… (" + size + " bytes)" : text;
  }

  /** Waits for the result of a store operation. */
  static <T> T await(CompletableFuture<T> result)
      throws RejectedRequestException, InterruptedException {
    try {
      return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new RejectedRequestException(
          503, String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
    } catch (TimeoutException e) {
      throw new RejectedRequestException(
          504, "no response within 10 s; if this was a write, it may or may not have been applied");
    }
  }
}
