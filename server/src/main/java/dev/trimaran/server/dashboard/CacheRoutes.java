package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Array;
import dev.trimaran.base.resp.Reply.Bulk;
import dev.trimaran.base.resp.Reply.Failure;
import dev.trimaran.base.resp.Reply.Int;
import java.util.stream.Stream;

/** Reads the cache's ring and statistics for the dashboard. {@link CacheBrowser} reads keys. */
final class CacheRoutes {

  private final CacheClient client;

  CacheRoutes(CacheClient client) {
    this.client = client;
  }

  /** Returns the reply to {@code RING SHOW}. */
  Object ring(Request request) throws RejectedRequestException {
    return execute("RING", "SHOW");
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
