package dev.trimaran.operations.importer.redis;

import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** A proxy that replaces some replies of a server, to imitate a managed service or a failure. */
final class AlteredServer implements AutoCloseable {

  static final JedisDataException UNKNOWN = new JedisDataException("ERR unknown command");

  /** The replies to the requests that match a regular expression. */
  final Map<String, Supplier<Object>> replies = new ConcurrentHashMap<>();

  /** The replies that depend on the request's words, by command name. */
  final Map<String, Function<String[], Object>> computedReplies = new ConcurrentHashMap<>();

  private final ServerSocket listener =
      new ServerSocket(FreePorts.pick(), 0, InetAddress.getLoopbackAddress());
  final String address = "127.0.0.1:" + listener.getLocalPort();

  AlteredServer(String original) throws IOException {
    Thread.startVirtualThread(() -> serve(original));
  }

  private void serve(String original) {
    try (Socket socket = listener.accept();
        var server = new Client(original)) {
      Thread.startVirtualThread(() -> serve(original));
      socket.setTcpNoDelay(true);
      var in = new RedisInputStream(socket.getInputStream());
      while (true) {
        String[] words =
            Server.strings(Protocol.read(in)).stream()
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .toArray(String[]::new);
        socket
            .getOutputStream()
            .write(encode(reply(server, words)).getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (IOException | JedisConnectionException _) {
      // The client, the server or the test has finished.
    }
  }

  private Object reply(Client server, String[] words) {
    for (var reply : replies.entrySet()) {
      if (String.join(" ", words).matches(reply.getKey())) {
        return reply.getValue().get();
      }
    }
    try {
      return computedReplies.getOrDefault(words[0], server::call).apply(words);
    } catch (JedisDataException e) {
      return e;
    }
  }

  private static String encode(Object reply) {
    return switch (reply) {
      case JedisDataException error -> "-" + error.getMessage() + "\r\n";
      case List<?> list ->
          "*"
              + list.size()
              + "\r\n"
              + list.stream().map(AlteredServer::encode).collect(Collectors.joining());
      case String text ->
          text.equals("(nil)") ? "$-1\r\n" : "$" + text.length() + "\r\n" + text + "\r\n";
      default -> ":" + reply + "\r\n";
    };
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
