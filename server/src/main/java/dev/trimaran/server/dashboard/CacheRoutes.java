package dev.trimaran.server.dashboard;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Array;
import dev.trimaran.base.resp.Reply.Bulk;
import dev.trimaran.base.resp.Reply.Failure;
import dev.trimaran.base.resp.Reply.Int;
import java.util.ArrayList;
import java.util.List;

/** Reads the cache's ring and statistics for the dashboard. {@link CacheBrowser} reads keys. */
final class CacheRoutes {

  private static final int TOP_KEYS = 5;

  private final CacheClient client;

  CacheRoutes(CacheClient client) {
    this.client = client;
  }

  /** Returns the reply to {@code RING SHOW}. */
  Object ring(Request request) throws RejectedRequestException {
    try (var cache = client.open()) {
      return toJson(cache.call("RING", "SHOW"));
    }
  }

  /** Returns the reply to {@code HOTKEYS} or {@code BIGKEYS}, with keys that can be opened. */
  Object topKeys(String command) throws RejectedRequestException {
    try (var cache = client.open()) {
      List<Object> keys = new ArrayList<>();
      for (Reply item : cache.call(command, TOP_KEYS).elements()) {
        List<Object> fields =
            new ArrayList<>(item.elements().stream().map(CacheRoutes::toJson).toList());
        fields.set(1, ByteText.escape(((Bulk) item.elements().get(1)).head()));
        keys.add(fields);
      }
      return keys;
    }
  }

  /** Converts a reply to strings, numbers and lists. */
  static Object toJson(Reply reply) {
    return switch (reply) {
      case Bulk bulk -> Request.toDisplayText(bulk.head(), bulk.size());
      case Int number -> number.value();
      case Array array -> array.elements().stream().map(CacheRoutes::toJson).toList();
      case Failure failure -> failure.message();
    };
  }
}
