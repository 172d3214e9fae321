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
import org.jspecify.annotations.Nullable;

/**
 * One message of Redis's protocol, in RESP2 or RESP3.
 *
 * @param bytes the message as it was received
 * @param words the message's strings and numbers, with nested arrays flattened and values
 *     abbreviated
 */
record Resp(byte[] bytes, List<String> words) {

  /** The number of bytes to which a word is abbreviated, so that large values are not decoded. */
  private static final int MAX_WORD_BYTES = 4_096;

  private static final int TIMEOUT_MS = 10_000;

  boolean isError() {
    return bytes[0] == '-';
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
    List<String> words = new ArrayList<>();
    for (long missing = 1; missing > 0; missing--) {
      String line = line(in, bytes);
      switch (line.isEmpty() ? ' ' : line.charAt(0)) {
        case '*', '~', '>' -> missing += length(line);
        case '%' -> missing += 2L * length(line);
        case '|' -> missing += 2L * length(line) + 1;
        case '$', '=', '!' -> words.add(line.equals("$-1") ? "" : bulk(in, length(line), bytes));
        case '+', '-', ':', '_', ',', '#', '(' -> words.add(line.substring(1));
        default -> words.addAll(line.isBlank() ? List.of() : List.of(line.strip().split("\\s+")));
      }
    }
    return new Resp(bytes.toByteArray(), words);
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

  private static String bulk(InputStream in, int length, ByteArrayOutputStream copy)
      throws IOException {
    byte[] value = in.readNBytes(length);
    copy.write(value);
    line(in, copy);
    return new String(value, 0, Math.min(length, MAX_WORD_BYTES), UTF_8);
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
