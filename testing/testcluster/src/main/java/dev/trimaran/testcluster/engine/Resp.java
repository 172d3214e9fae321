package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.resp.RespStream;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One message of Redis's protocol, in RESP2 or RESP3.
 *
 * @param bytes the message as it was received
 * @param words the message's strings and numbers, with nested arrays flattened and values
 *     abbreviated
 * @param values the complete bytes of each word
 */
record Resp(byte[] bytes, List<String> words, List<byte[]> values) {

  /** The number of bytes to which a word is abbreviated, so that large values are not decoded. */
  static final int MAX_WORD_BYTES = 4_096;

  private static final int TIMEOUT_MS = 10_000;

  boolean isError() {
    return bytes[0] == '-';
  }

  /** Returns whether this is a null or an empty collection. */
  boolean isEmpty() {
    return words.isEmpty() || bytes[0] == '_' || (bytes[0] == '$' && bytes[1] == '-');
  }

  boolean isPush() {
    return bytes[0] == '>';
  }

  /** Reads a message or an inline command. Returns null at the end of the stream. */
  static @Nullable Resp read(BufferedInputStream in) throws IOException {
    in.mark(1);
    if (in.read() < 0) {
      return null;
    }
    in.reset();
    var bytes = new ByteArrayOutputStream();
    List<byte[]> values = new ArrayList<>();
    for (long missing = 1; missing > 0; missing--) {
      String line = line(in, bytes);
      switch (line.isEmpty() ? ' ' : line.charAt(0)) {
        case '*', '~', '>' -> missing += length(line);
        case '%' -> missing += 2L * length(line);
        case '|' -> missing += 2L * length(line) + 1;
        case '$', '=', '!' ->
            values.add(line.equals("$-1") ? new byte[0] : bulk(in, length(line), bytes));
        case '+', '-', ':', '_', ',', '#', '(' -> values.add(line.substring(1).getBytes(UTF_8));
        default ->
            Stream.of(line.split("\\s+"))
                .filter(word -> !word.isEmpty())
                .forEach(word -> values.add(word.getBytes(UTF_8)));
      }
    }
    List<String> words =
        values.stream()
            .map(value -> new String(value, 0, Math.min(value.length, MAX_WORD_BYTES), UTF_8))
            .toList();
    return new Resp(bytes.toByteArray(), words, values);
  }

  /** Encodes this command under another name. */
  byte[] renamed(String name) {
    var out = new ByteArrayOutputStream();
    out.writeBytes(("*" + values.size() + "\r\n$" + name.length() + "\r\n" + name).getBytes(UTF_8));
    for (byte[] value : values.subList(1, values.size())) {
      out.writeBytes(("\r\n$" + value.length + "\r\n").getBytes(UTF_8));
      out.writeBytes(value);
    }
    out.writeBytes("\r\n".getBytes(UTF_8));
    return out.toByteArray();
  }

  private static String line(InputStream in, ByteArrayOutputStream copy) throws IOException {
    var line = new ByteArrayOutputStream();
    int next;
    do {
      next = in.read();
      if (next < 0) {
        throw new EOFException("the connection was closed within a message");
      }
      line.write(next);
    } while (next != '\n');
    line.writeTo(copy);
    return line.toString(UTF_8).stripTrailing();
  }

  private static int length(String line) throws ProtocolException {
    try {
      return Math.max(0, Integer.parseInt(line.substring(1)));
    } catch (NumberFormatException e) {
      throw new ProtocolException("invalid length: " + line);
    }
  }

  private static byte[] bulk(InputStream in, int length, ByteArrayOutputStream copy)
      throws IOException {
    byte[] value = in.readNBytes(length);
    copy.write(value);
    line(in, copy);
    return value;
  }

  /** Sends one command directly to a server, so that no fault applies, and returns the reply. */
  static Resp call(int port, List<String> words) throws IOException {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(Relay.LOOPBACK, port), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
      socket.getOutputStream().write(RespStream.encode(words));
      Resp reply = read(new BufferedInputStream(socket.getInputStream()));
      if (reply == null) {
        throw new EOFException("the cache closed the connection");
      }
      return reply;
    }
  }
}
