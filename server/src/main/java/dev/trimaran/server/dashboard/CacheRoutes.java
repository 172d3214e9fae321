package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Array;
import dev.trimaran.base.resp.Reply.Bulk;
import dev.trimaran.base.resp.Reply.Failure;
import dev.trimaran.base.resp.Reply.Int;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The dashboard's HTTP handlers for the cache's ring, and for the key lookup of release 0.2.0. The
 * current page reads keys through {@link CacheBrowser}.
 */
final class CacheRoutes {

  private static final int MAX_DISPLAYED_ELEMENTS = 50;
  private static final String COUNT_ARGUMENT = Integer.toString(MAX_DISPLAYED_ELEMENTS);
  private static final String LAST_INDEX_ARGUMENT = Integer.toString(MAX_DISPLAYED_ELEMENTS - 1);

  private final CacheClient client;

  CacheRoutes(CacheClient client) {
    this.client = client;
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
    if (!type.equals("none")) {
      found.put("length", execute(CacheType.of(type.toString()).lengthCommand(), key));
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
    try (var cache = client.open()) {
      return toJson(cache.call(Stream.concat(Stream.of(command), Stream.of(arguments)).toArray()));
    }
  }

  static Object toJson(Reply reply) {
    return switch (reply) {
      case Bulk bulk -> Request.toDisplayText(bulk.head(), bulk.size());
      case Int number -> number.value();
      case Array array -> array.elements().stream().map(CacheRoutes::toJson).toList();
      case Failure failure -> failure.message();
    };
  }
}
