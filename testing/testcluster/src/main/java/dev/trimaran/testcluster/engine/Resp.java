package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.base.resp.RespStream;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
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
    int first = in.read();
    if (first < 0) {
      return null;
    }
    in.reset();
    var parser = new CopyingParser(in);
    List<byte[]> values = parser.read(first).toList();
    List<String> words =
        values.stream()
            .map(value -> new String(value, 0, Math.min(value.length, MAX_WORD_BYTES), UTF_8))
            .toList();
    return new Resp(parser.copy.toByteArray(), words, values);
  }

  /** Encodes this command under another name. */
  byte[] renamed(String name) {
    return RespStream.encode(
        Stream.<Object>concat(Stream.of(name), values.stream().skip(1)).toList());
  }

  /** Keeps the bytes of a message, so that a relay can forward it unchanged. */
  private static final class CopyingParser extends RespParser {
    private final ByteArrayOutputStream copy = new ByteArrayOutputStream();
    private final InputStream in;

    CopyingParser(InputStream in) {
      this.in = in;
    }

    Stream<byte[]> read(int firstByte) throws IOException {
      if (TYPES.indexOf(firstByte) >= 0) {
        return flatten(Objects.requireNonNull(parse()));
      }
      return Stream.of(new String(line(), UTF_8).split("\\s+"))
          .filter(word -> !word.isEmpty())
          .map(word -> word.getBytes(UTF_8));
    }

    private static Stream<byte[]> flatten(Object value) {
      return switch (value) {
        case List<?> elements -> elements.stream().flatMap(CopyingParser::flatten);
        case Push(List<?> elements) -> flatten(elements);
        case byte[] text -> Stream.of(text);
        case Failure(String text) -> Stream.of(text.getBytes(UTF_8));
        case Long number -> Stream.of(number.toString().getBytes(UTF_8));
        default -> Stream.of(new byte[0]);
      };
    }

    @Override
    protected int next() throws IOException {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the connection was closed within a message");
      }
      copy.write(next);
      return next;
    }

    @Override
    protected byte[] line() throws IOException {
      var line = new ByteArrayOutputStream();
      for (int next = next(); next != '\n'; next = next()) {
        line.write(next);
      }
      return line.toString(UTF_8).stripTrailing().getBytes(UTF_8);
    }

    @Override
    protected byte[] string(int size) throws IOException {
      byte[] value = in.readNBytes(size);
      copy.write(value);
      line();
      return value;
    }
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
