package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.server.node.CacheServer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The dashboard's HTTP handlers for the cache. The handlers connect to this node's cache as an
 * ordinary Redis client, on a local connection that needs no certificate. The cache forwards
 * commands within its cluster, so the handlers can also access keys that are stored on other nodes.
 */
final class CacheRoutes {

  private static final int TIMEOUT_MS = 6_000;
  private static final int MAX_DISPLAYED_ELEMENTS = 50;
  private static final String COUNT_ARGUMENT = Integer.toString(MAX_DISPLAYED_ELEMENTS);
  private static final String LAST_INDEX_ARGUMENT = Integer.toString(MAX_DISPLAYED_ELEMENTS - 1);

  /**
   * Maps each Redis data type to the command that returns the length of a value, in bytes or
   * elements.
   */
  private static final Map<String, String> LENGTH_COMMANDS =
      Map.of(
          "string", "STRLEN", "list", "LLEN", "hash", "HLEN", "set", "SCARD", "zset", "ZCARD",
          "stream", "XLEN");

  private final CacheServer cache;
  private final CacheConfig config;

  CacheRoutes(CacheServer cache, CacheConfig config) {
    this.cache = cache;
    this.config = config;
  }

  /** Returns the reply to {@code RING SHOW}. */
  Object ring(Request request) throws RejectedRequestException {
    return execute("RING", "SHOW");
  }

  /** Returns a key's type, TTL and length, and the beginning of its value. */
  Object lookUp(Request request, boolean isInRing) throws RejectedRequestException {
    String key = request.text("key");
    Object type = execute("TYPE", key);
    Object value =
        switch (type.toString()) {
          case "string" ->
              execute("GETRANGE", key, "0", Integer.toString(Request.MAX_DISPLAYED_BYTES - 1));
          case "list" -> execute("LRANGE", key, "0", LAST_INDEX_ARGUMENT);
          case "hash" -> execute("HRANDFIELD", key, COUNT_ARGUMENT, "WITHVALUES");
          case "set" -> execute("SRANDMEMBER", key, COUNT_ARGUMENT);
          case "zset" -> execute("ZRANGE", key, "0", LAST_INDEX_ARGUMENT, "WITHSCORES");
          case "stream" -> execute("XRANGE", key, "-", "+", "COUNT", COUNT_ARGUMENT);
          default -> "";
        };
    Object place = isInRing ? execute("RING", "LOOKUP", key) : List.of();
    Map<String, Object> found =
        new HashMap<>(
            Map.of("type", type, "ttlMs", execute("PTTL", key), "value", value, "place", place));
    String lengthCommand = LENGTH_COMMANDS.get(type.toString());
    if (lengthCommand != null) {
      found.put("length", execute(lengthCommand, key));
      found.put(
          "maxShown", type.equals("string") ? Request.MAX_DISPLAYED_BYTES : MAX_DISPLAYED_ELEMENTS);
    }
    return found;
  }

  Object set(Request request) throws RejectedRequestException {
    return Map.of("said", execute("SET", request.text("key"), request.text("value")));
  }

  /** Runs a command and returns its reply as strings, numbers and lists. */
  Object execute(String command, String... arguments) throws RejectedRequestException {
    var client =
        DefaultJedisClientConfig.builder()
            .resp2()
            .timeoutMillis(TIMEOUT_MS)
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .password(config.password().orElse(null));
    try (var connection = new Connection(this::connect, client.build())) {
      connection.sendCommand(() -> command.getBytes(UTF_8), arguments);
      return decodeReply(connection.getOne());
    } catch (JedisException e) {
      throw new RejectedRequestException(503, String.valueOf(e.getMessage()));
    }
  }

  private Socket connect() {
    try {
      Socket socket = cache.connectLocally(Duration.ofMillis(TIMEOUT_MS));
      socket.setSoTimeout(TIMEOUT_MS);
      return socket;
    } catch (IOException e) {
      throw new JedisConnectionException(e.getMessage(), e);
    }
  }

  private static Object decodeReply(@Nullable Object reply) {
    return switch (reply) {
      case null -> "";
      case byte[] bytes -> Request.toDisplayText(bytes);
      case List<?> list -> list.stream().map(CacheRoutes::decodeReply).toList();
      default -> reply;
    };
  }
}
