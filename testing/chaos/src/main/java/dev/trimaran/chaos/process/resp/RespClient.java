package dev.trimaran.chaos.process.resp;

import dev.trimaran.base.tls.Tls;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single connection that uses the Redis protocol (RESP2) and returns replies as text. It is too
 * slow to generate benchmark load.
 */
public final class RespClient implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 120_000;

  /** The TCP socket. Unlike a TLS socket, it can be closed while another thread reads. */
  private final Socket socket = new Socket();

  private final InputStream in;
  private final OutputStream out;

  public RespClient(InetSocketAddress server) throws IOException {
    this(server, null);
  }

  /** Connects with TLS, or in clear text if {@code tls} is null. */
  public RespClient(InetSocketAddress server, @Nullable Tls tls) throws IOException {
    socket.connect(server, TIMEOUT_MILLIS);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    Socket top =
        tls == null
            ? socket
            : tls.context()
                .getSocketFactory()
                .createSocket(socket, server.getAddress().getHostAddress(), server.getPort(), true);
    in = new BufferedInputStream(top.getInputStream());
    out = top.getOutputStream();
  }

  /**
   * Sends a command and returns its reply as text. The elements of an array are joined with line
   * breaks.
   */
  public String call(String... words) throws IOException {
    send(words);
    return String.join("\n", reply());
  }

  /** Sends a command without waiting for the reply. */
  public void send(String... words) throws IOException {
    send(request(words));
  }

  /** Sends a command encoded by {@link #request}. */
  public void send(byte[] request) throws IOException {
    out.write(request);
  }

  /** Encodes a command. */
  public static byte[] request(String... words) {
    var out = new StringBuilder("*").append(words.length).append("\r\n");
    for (String word : words) {
      int length = word.getBytes(StandardCharsets.UTF_8).length;
      out.append('$').append(length).append("\r\n").append(word).append("\r\n");
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Waits for one reply or push message. Nested arrays are flattened, and a null becomes an empty
   * string.
   *
   * @throws ErrorReply if the reply is an error
   */
  public List<String> reply() throws IOException {
    return words(nestedReply()).toList();
  }

  private static Stream<String> words(Object reply) {
    return reply instanceof List<?> list
        ? list.stream().flatMap(RespClient::words)
        : Stream.of((String) reply);
  }

  /** Like {@link #reply}, but keeps the nesting. Returns a string or a list of nested replies. */
  public Object nestedReply() throws IOException {
    String line = line();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+', ':' -> rest;
      case '-' -> throw new ErrorReply(rest);
      case '$' -> bulk(Integer.parseInt(rest));
      case '*' -> array(Integer.parseInt(rest));
      default -> throw new ProtocolException("not a RESP2 reply: " + line);
    };
  }

  private List<Object> array(int length) throws IOException {
    List<Object> elements = new ArrayList<>();
    while (elements.size() < length) {
      elements.add(nestedReply());
    }
    return elements;
  }

  private String bulk(int length) throws IOException {
    if (length < 0) {
      return "";
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length || in.readNBytes(2).length < 2) {
      throw new EOFException("the server closed the connection");
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server closed the connection");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    if (line.isEmpty()) {
      throw new ProtocolException("an empty line is not a reply");
    }
    return line.toString();
  }

  /** Sends a command such as {@code INFO} and parses the {@code name:value} lines of its reply. */
  public Map<String, String> fields(String... words) throws IOException {
    return call(words)
        .lines()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  /** Closes the connection, which also aborts a {@link #reply} call in another thread. */
  @Override
  public void close() throws IOException {
    socket.close();
  }
}
