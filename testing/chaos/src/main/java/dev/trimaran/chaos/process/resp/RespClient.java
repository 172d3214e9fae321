package dev.trimaran.chaos.process.resp;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.RespStream;
import dev.trimaran.base.tls.Tls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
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

  private final RespStream in;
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
    in = new RespStream(top.getInputStream());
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
    return RespStream.encode(List.of(words));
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
    return toText(in.read(1, Integer.MAX_VALUE).getFirst());
  }

  private static Object toText(Reply reply) throws ErrorReply {
    return switch (reply) {
      case Reply.Bulk bulk -> bulk.text();
      case Reply.Int number -> Long.toString(number.value());
      case Reply.Failure failure -> throw new ErrorReply(failure.message());
      case Reply.Array array -> {
        List<Object> elements = new ArrayList<>();
        for (Reply element : array.elements()) {
          elements.add(toText(element));
        }
        yield elements;
      }
    };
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
