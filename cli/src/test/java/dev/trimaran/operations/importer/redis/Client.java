package dev.trimaran.operations.importer.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.operations.connection.cache.InfoFields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/** A connection for tests. Each character of a string stands for one byte. */
final class Client implements AutoCloseable {

  private final Connection connection;

  Client(String address) {
    connection =
        new Connection(
            HostAndPort.from(address),
            DefaultJedisClientConfig.builder().resp2().timeoutMillis(60_000).build());
  }

  /** Runs commands whose words are separated by spaces, and returns the last reply. */
  Object run(String... lines) {
    Object reply = "";
    for (String line : lines) {
      reply = call(line.split(" "));
    }
    return reply;
  }

  Object call(String... words) {
    send(words);
    return plain(connection.getOne());
  }

  private void send(String... words) {
    connection.sendCommand(
        () -> words[0].getBytes(ISO_8859_1),
        Stream.of(words).skip(1).map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new));
  }

  /** Runs a command for each number below a count, in one pipeline. "#" stands for the number. */
  void repeat(int count, String line) {
    for (int i = 0; i < count; i++) {
      send(line.replace("#", Integer.toString(i)).split(" "));
    }
    for (int i = 0; i < count; i++) {
      connection.getOne();
    }
  }

  /** Runs a command for each key in one pipeline, and returns the replies by key. */
  Map<String, Object> callForEach(String command, List<String> keys) {
    keys.forEach(key -> send(command, key));
    Map<String, Object> replies = new TreeMap<>();
    keys.forEach(key -> replies.put(key, plain(connection.getOne())));
    return replies;
  }

  List<?> list(String... words) {
    return (List<?>) call(words);
  }

  boolean has(String command) {
    return list("COMMAND", "LIST").contains(command);
  }

  String info(String field) {
    return InfoFields.of(run("INFO everything").toString()).getOrDefault(field, "");
  }

  private static Object plain(@Nullable Object reply) {
    return switch (reply) {
      case null -> "(nil)";
      case byte[] bytes -> new String(bytes, ISO_8859_1);
      case List<?> list -> list.stream().map(Client::plain).toList();
      default -> reply;
    };
  }

  @Override
  public void close() {
    connection.close();
  }
}
