package dev.trimaran.server.dashboard;

import static dev.trimaran.server.dashboard.CacheClient.checked;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Bulk;
import dev.trimaran.base.resp.Reply.Failure;
import dev.trimaran.base.resp.Reply.Int;
import dev.trimaran.server.dashboard.CacheClient.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The data browser's routes for the cache. Every route takes the number of a database as {@code
 * db}. Reads do not count as accesses for eviction.
 */
record CacheBrowser(CacheClient client, boolean isInRing) {

  /** A page ends after the {@code SCAN} that reaches this size, so it can be somewhat larger. */
  private static final int PAGE_KEYS = 50;

  /**
   * The {@code COUNT} of each {@code SCAN} in a search. In a sharded cluster, one {@code SCAN} may
   * examine this many keys in every shard, so many small calls limit the work better than one large
   * call.
   */
  private static final int SEARCH_COUNT = 100;

  private static final int MAX_SCANS = 200;
  private static final Duration MAX_SCAN_TIME = Duration.ofMillis(500);

  Map<String, Route> routes() {
    return Map.of(
        "GET /api/data/entries", inSession(CacheBrowser::list),
        "GET /api/data/entry", inSession(this::show),
        "POST /api/data/entry",
            inSession((cache, request) -> new CacheWrites(cache, request).write()),
        "POST /api/data/entry/expire",
            inSession((cache, request) -> new CacheWrites(cache, request).expire()),
        "POST /api/data/entry/delete",
            inSession((cache, request) -> new CacheWrites(cache, request).delete()));
  }

  @FunctionalInterface
  private interface Handler {
    Object handle(Session cache, Request request) throws RejectedRequestException;
  }

  private Route inSession(Handler handler) {
    return request -> {
      long database = request.number("db", 0);
      try (Session cache = client.open()) {
        var setup = List.of(List.of("CLIENT", "NO-TOUCH", "ON"), List.of("SELECT", database));
        // An ACL may deny both commands, which does not prevent the use of database 0.
        if (cache.pipeline(setup, 0).getLast() instanceof Failure(String why) && database != 0) {
          throw new RejectedRequestException(400, "cannot open database " + database + ": " + why);
        }
        return handler.handle(cache, request);
      }
    };
  }

  /** Returns a page of the keys that match the glob {@code pattern} and have the given type. */
  private static Object list(Session cache, Request request) throws RejectedRequestException {
    List<Object> filters = new ArrayList<>();
    if (!request.text("pattern").isEmpty()) {
      filters.addAll(List.of("MATCH", request.bytes("pattern")));
    }
    if (!request.text("type").isEmpty()) {
      filters.addAll(List.of("TYPE", CacheType.of(request.text("type")).redisName()));
    }
    String cursor = CacheType.scanCursor(request.text("cursor"));
    List<byte[]> keys = new ArrayList<>();
    long deadline = System.nanoTime() + MAX_SCAN_TIME.toNanos();
    for (int scans = 0; scans < MAX_SCANS; scans++) {
      int count = filters.isEmpty() ? PAGE_KEYS - keys.size() : SEARCH_COUNT;
      List<Object> command = new ArrayList<>(List.of("SCAN", cursor, "COUNT", count));
      command.addAll(filters);
      List<Reply> reply = cache.call(command.toArray()).elements();
      cursor = reply.getFirst().text();
      reply.getLast().elements().forEach(key -> keys.add(((Bulk) key).head()));
      if (cursor.equals("0") || keys.size() >= PAGE_KEYS || System.nanoTime() - deadline > 0) {
        break;
      }
    }
    keys.sort(Arrays::compareUnsigned);
    Map<String, Object> page = new HashMap<>();
    page.put("items", describe(cache, keys, ByteText.MAX_PREVIEW_BYTES));
    page.put("next", cursor.equals("0") ? "" : cursor);
    putNumber(page, "total", cache.pipeline(List.of(List.of("DBSIZE")), 0).getFirst());
    return page;
  }

  /**
   * Returns the type, TTL, memory use and length of each key that still exists, and the first
   * {@code maxBytes} of each string.
   */
  private static List<Map<String, Object>> describe(Session cache, List<byte[]> keys, int maxBytes)
      throws RejectedRequestException {
    List<Map<String, Object>> items = new ArrayList<>();
    List<byte[]> addressable = new ArrayList<>();
    List<List<?>> commands = new ArrayList<>();
    for (byte[] key : keys) {
      if (key.length > ByteText.MAX_KEY_BYTES) {
        items.add(ByteText.key(key));
      } else {
        addressable.add(key);
        commands.add(List.of("TYPE", key));
        commands.add(List.of("PTTL", key));
        commands.add(List.of("MEMORY", "USAGE", key));
      }
    }
    Iterator<Reply> replies = cache.pipeline(commands, maxBytes).iterator();
    record Found(CacheType type, Map<String, Object> item) {}
    List<Found> found = new ArrayList<>();
    commands.clear();
    for (byte[] key : addressable) {
      Map<String, Object> item = new HashMap<>(ByteText.key(key));
      String name = checked(replies.next()).text();
      putNumber(item, "ttlMs", replies.next());
      putNumber(item, "memoryBytes", replies.next());
      if (!name.equals(CacheType.NONE)) {
        CacheType type = CacheType.of(name);
        item.put("type", name);
        found.add(new Found(type, item));
        commands.add(List.of(type.lengthCommand(), key));
        if (type == CacheType.STRING) {
          commands.add(List.of("GETRANGE", key, 0, maxBytes - 1));
        }
      }
    }
    // A key may have changed its type since the first batch. Its length and value are then omitted.
    replies = cache.pipeline(commands, maxBytes).iterator();
    for (Found each : found) {
      Reply length = replies.next();
      putNumber(each.item(), "length", length);
      if (each.type() == CacheType.STRING
          && replies.next() instanceof Bulk value
          && length instanceof Int(long size)) {
        long actual = value.size() < maxBytes ? value.size() : Math.max(size, maxBytes);
        each.item().put("value", ByteText.value(value.head(), actual, maxBytes));
      }
      items.add(each.item());
    }
    return items;
  }

  private static void putNumber(Map<String, Object> fields, String name, Reply reply) {
    if (reply instanceof Int(long number)) {
      fields.put(name, number);
    }
  }

  /** Returns a key with its value, or with the page of its elements at {@code cursor}. */
  private Object show(Session cache, Request request) throws RejectedRequestException {
    byte[] key = request.key();
    Map<String, Object> entry = read(cache, key, _ -> request.text("cursor"));
    if (isInRing) {
      entry.put("place", CacheRoutes.toJson(cache.call("RING", "LOOKUP", key)));
    }
    return entry;
  }

  /** Reads the part of a key that the version {@code seen} covers. */
  static Map<String, Object> readAgain(Session cache, byte[] key, String seen)
      throws RejectedRequestException {
    String[] parts = seen.split(":", 3);
    return read(cache, key, type -> parts.length == 3 && parts[0].equals(type) ? parts[2] : "");
  }

  /**
   * Reads a key. Its version {@code seen} covers everything that the page displays, except TTLs.
   *
   * @param cursors returns the cursor for the name of the key's type
   */
  private static Map<String, Object> read(Session cache, byte[] key, UnaryOperator<String> cursors)
      throws RejectedRequestException {
    Map<String, Object> entry =
        new HashMap<>(Map.of("type", CacheType.NONE, "seen", CacheType.NONE));
    for (Map<String, Object> item : describe(cache, List.of(key), ByteText.MAX_VALUE_BYTES)) {
      String type = String.valueOf(item.get("type"));
      String cursor = cursors.apply(type);
      entry.putAll(item);
      entry.putAll(CacheType.of(type).read(cache, key, cursor));
      entry.put("seen", type + ":" + CacheType.digest(entry) + ":" + cursor);
    }
    return entry;
  }
}
