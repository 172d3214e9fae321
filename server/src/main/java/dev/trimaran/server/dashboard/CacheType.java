package dev.trimaran.server.dashboard;

import static dev.trimaran.server.dashboard.CacheClient.checked;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.resp.Reply;
import dev.trimaran.base.resp.Reply.Bulk;
import dev.trimaran.base.resp.Reply.Int;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.server.dashboard.CacheClient.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The cache's data types, with the commands by which the data browser reads and writes each. */
enum CacheType {
  STRING("STRLEN"),
  HASH("HLEN"),
  LIST("LLEN"),
  SET("SCARD"),
  ZSET("ZCARD"),
  STREAM("XLEN");

  /** The type and the version of a key that does not exist. */
  static final String NONE = "none";

  private static final int PAGE_ELEMENTS = 50;

  /** How many of the latest elements are searched for an append that has already happened. */
  private static final int RECENT_ELEMENTS = 200;

  private static final List<String> CONTENT_FIELDS =
      List.of("length", "value", "size", "text", "hex", "items", "id", "fields", "field", "score");

  private static final Pattern SCORE =
      Pattern.compile("[+-]?(inf|(\\d{1,99}\\.?\\d{0,99}|\\.\\d{1,99})([eE][+-]?\\d{1,2})?)");

  /** The maximum number of fields that are shown of one stream entry. */
  private static final int MAX_ENTRY_FIELDS = 50;

  private final String lengthCommand;

  CacheType(String lengthCommand) {
    this.lengthCommand = lengthCommand;
  }

  static CacheType of(String name) throws RejectedRequestException {
    for (CacheType type : values()) {
      if (type.redisName().equals(name)) {
        return type;
      }
    }
    throw new RejectedRequestException(
        400, "the type is '" + name + "'; expected string, hash, list, set, zset or stream");
  }

  /** Returns the name that the {@code TYPE} command reports. */
  String redisName() {
    return name().toLowerCase(Locale.ROOT);
  }

  String lengthCommand() {
    return lengthCommand;
  }

  /** Returns the command that sets a string, or adds one element to a collection. */
  List<?> writeCommand(byte[] key, Request request) throws RejectedRequestException {
    byte[] value = request.value();
    return switch (this) {
      case STRING -> List.of("SET", key, value, "KEEPTTL");
      case HASH -> List.of("HSET", key, request.name("field"), value);
      case LIST -> List.of("RPUSH", key, value);
      case SET -> List.of("SADD", key, value);
      case ZSET -> List.of("ZADD", key, score(request), value);
      case STREAM -> List.of("XADD", key, "*", request.name("field"), value);
    };
  }

  /** A transaction would run its other commands even if the cache rejected the score. */
  private static String score(Request request) throws RejectedRequestException {
    String score = request.text("score");
    if (!SCORE.matcher(score).matches()) {
      throw new RejectedRequestException(
          400, "the score is '" + score + "'; expected a number such as 1.5");
    }
    return score;
  }

  /** Returns the element that {@link #writeCommand} would overwrite, with its version. */
  Optional<Map<String, Object>> replacedElement(Session cache, byte[] key, Request request)
      throws RejectedRequestException {
    if (this == HASH) {
      byte[] name = request.name("field");
      Reply value = cache.call("HGET", key, name);
      return cache.call("HEXISTS", key, name).equals(new Int(1))
          ? Optional.of(versioned(field(new Bulk(name, name.length), value)))
          : Optional.empty();
    }
    String score = this == ZSET ? cache.call("ZSCORE", key, request.value()).text() : "";
    Object member = ByteText.value(request.value(), ByteText.MAX_PREVIEW_BYTES);
    return score.isEmpty()
        ? Optional.empty()
        : Optional.of(versioned(Map.of("value", member, "score", score)));
  }

  /** Returns whether the request's value is among the latest elements of a list or a stream. */
  boolean endsWith(Session cache, byte[] key, Request request) throws RejectedRequestException {
    byte[] value = request.value();
    if (this == LIST) {
      return cache.call("LPOS", key, value, "RANK", -1, "MAXLEN", RECENT_ELEMENTS) instanceof Int;
    }
    var latest = List.of(List.of("XREVRANGE", key, "+", "-", "COUNT", RECENT_ELEMENTS));
    return this == STREAM
        && checked(cache.pipeline(latest, ByteText.MAX_PREVIEW_BYTES).getFirst())
            .elements()
            .stream()
            .map(entry -> entry.elements().getLast().elements().getLast())
            .anyMatch(last ->
                last instanceof Bulk(byte[] head, long size)
                    && size == value.length
                    && Arrays.equals(head, Arrays.copyOf(value, head.length)));
  }

  private static Map<String, Object> versioned(Map<String, Object> element) {
    Map<String, Object> fields = new HashMap<>(element);
    fields.put("seen", digest(element));
    return fields;
  }

  /** Returns a digest of the content of a key or an element, which is the same on every node. */
  static String digest(Object content) {
    var text = new StringJoiner(" ");
    switch (content) {
      case Map<?, ?> fields ->
          CONTENT_FIELDS.stream()
              .filter(fields::containsKey)
              .forEach(name -> text.add(name).add(digest(requireNonNull(fields.get(name)))));
      case List<?> items -> items.forEach(item -> text.add(digest(item)));
      default -> text.add(content.toString());
    }
    return Digests.sha256Hex(ByteText.utf8(text.toString()));
  }

  /**
   * Returns the page of a collection that starts at {@code cursor}, in the fields {@code items} and
   * {@code next}. For a string that holds a HyperLogLog, returns its estimate.
   */
  Map<String, Object> read(Session cache, byte[] key, String cursor)
      throws RejectedRequestException {
    return switch (this) {
      case STRING -> estimate(cache, key);
      case HASH -> hash(cache, key, scanCursor(cursor));
      case LIST, ZSET -> byIndex(cache, key, Request.number("cursor", cursor, 0));
      case SET -> set(cache, key, scanCursor(cursor));
      case STREAM -> stream(cache, key, cursor);
    };
  }

  static String scanCursor(String cursor) throws RejectedRequestException {
    if (!cursor.matches("\\d{0,20}")) {
      throw new RejectedRequestException(
          400, "the cursor '" + cursor + "' is not valid; start again from the first page");
    }
    return cursor.isEmpty() ? "0" : cursor;
  }

  private static Map<String, Object> estimate(Session cache, byte[] key)
      throws RejectedRequestException {
    // With a single key, PFCOUNT would store its result in the value. Other strings give an error.
    boolean isHyperLogLog = cache.call("GETRANGE", key, 0, 3).text().equals("HYLL");
    return isHyperLogLog
            && cache.pipeline(List.of(List.of("PFCOUNT", key, key)), 0).getFirst()
                instanceof Int(long count)
        ? Map.of("distinct", count)
        : Map.of();
  }

  private static Map<String, Object> hash(Session cache, byte[] key, String cursor)
      throws RejectedRequestException {
    List<Reply> reply = cache.call("HSCAN", key, cursor, "COUNT", PAGE_ELEMENTS).elements();
    List<Reply> words = reply.getLast().elements();
    List<Object> command = new ArrayList<>(List.of("HPTTL", key, "FIELDS", words.size() / 2));
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 2) {
      byte[] name = ((Bulk) words.get(i)).head();
      ReadMeter.reserve(3L * name.length); // Encoding the command copies the name.
      command.add(name);
      items.add(versioned(field(words.get(i), words.get(i + 1))));
    }
    List<Reply> ttls =
        items.isEmpty() ? List.of() : cache.pipeline(List.of(command), 0).getFirst().elements();
    for (int i = 0; i < ttls.size(); i++) {
      if (ttls.get(i) instanceof Int(long ttlMs) && ttlMs >= 0) {
        items.get(i).put("ttlMs", ttlMs);
      }
    }
    return scanned(items, reply.getFirst().text());
  }

  private static Map<String, Object> set(Session cache, byte[] key, String cursor)
      throws RejectedRequestException {
    List<Reply> reply = cache.call("SSCAN", key, cursor, "COUNT", PAGE_ELEMENTS).elements();
    return scanned(
        reply.getLast().elements().stream()
            .sorted(Comparator.comparing(Reply::text))
            .map(member -> Map.of("value", value(member)))
            .toList(),
        reply.getFirst().text());
  }

  private static Map<String, Object> scanned(List<?> items, String cursor) {
    return Map.of("items", items, "next", cursor.equals("0") ? "" : cursor);
  }

  /** Reads one element more than a page, to find out whether another page follows. */
  private Map<String, Object> byIndex(Session cache, byte[] key, long first)
      throws RejectedRequestException {
    long last = Math.min(first, Long.MAX_VALUE - PAGE_ELEMENTS) + PAGE_ELEMENTS;
    List<Reply> words =
        (this == LIST
                ? cache.call("LRANGE", key, first, last)
                : cache.call("ZRANGE", key, first, last, "WITHSCORES"))
            .elements();
    int width = this == LIST ? 1 : 2;
    List<Object> items = new ArrayList<>();
    for (int i = 0; i < Math.min(words.size() / width, PAGE_ELEMENTS); i++) {
      Map<String, Object> item = new HashMap<>();
      item.put("index", first + i);
      item.put("value", value(words.get(i * width)));
      if (this == ZSET) {
        item.put("score", words.get(i * width + 1).text());
      }
      items.add(item);
    }
    boolean hasMore = words.size() / width > PAGE_ELEMENTS;
    return Map.of("items", items, "next", hasMore ? Long.toString(last) : "");
  }

  /** Reads entries from the newest to the oldest. */
  private static Map<String, Object> stream(Session cache, byte[] key, String cursor)
      throws RejectedRequestException {
    String start = cursor.isEmpty() ? "+" : cursor;
    List<Reply> entries =
        cache.call("XREVRANGE", key, start, "-", "COUNT", PAGE_ELEMENTS + 1).elements();
    List<Object> items = new ArrayList<>();
    for (Reply entry : entries.subList(0, Math.min(entries.size(), PAGE_ELEMENTS))) {
      List<Reply> words = entry.elements().getLast().elements();
      List<Object> fields = new ArrayList<>();
      for (int i = 0; i < Math.min(words.size(), 2 * MAX_ENTRY_FIELDS); i += 2) {
        fields.add(field(words.get(i), words.get(i + 1)));
      }
      String id = entry.elements().getFirst().text();
      items.add(Map.of("id", id, "fields", fields, "fieldCount", words.size() / 2));
    }
    boolean hasMore = entries.size() > PAGE_ELEMENTS;
    return Map.of(
        "items", items, "next", hasMore ? entries.getLast().elements().getFirst().text() : "");
  }

  private static Map<String, Object> field(Reply name, Reply value) {
    return Map.of("field", ByteText.escape(((Bulk) name).head()), "value", value(value));
  }

  private static Object value(Reply reply) {
    Bulk bulk = (Bulk) reply;
    return ByteText.value(bulk.head(), bulk.size(), Request.MAX_DISPLAYED_BYTES);
  }
}
