package dev.trimaran.chaos.process.overload;

import dev.trimaran.base.resp.Reply;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/** The requests to the cache. What a burst stores expires, or is deleted by {@link #freeSpace}. */
final class CacheStore implements Store {

  private static final int BATCH_KEYS = 100;
  private static final int MAX_BATCHES = 1_000;
  private static final String SORTED_SET = "{z}:fill";
  private static final String LIST = "{l}:fill";
  private static final byte[] SMALL = new byte[8_000];
  private static final byte[] MESSAGE = new byte[200_000];
  private static final byte[] LARGE = new byte[2_000_000];

  private int filledKeys;

  @Override
  public String name() {
    return "cache";
  }

  @Override
  public void fill(Retries retries) throws InterruptedException {
    retries.run("create collections", CacheStore::createCollections);
    while (filledKeys < MAX_BATCHES * BATCH_KEYS
        && retries.get("fill the cache", this::tryAddBatch)) {
      filledKeys += BATCH_KEYS;
    }
    int surplus = filledKeys / 8;
    filledKeys -= surplus;
    retries.run(
        "delete keys",
        node ->
            pipeline(node, surplus + BATCH_KEYS, i -> List.of("DEL", "fill:" + (filledKeys + i))));
  }

  private static void createCollections(Node node) throws IOException {
    call(node, "DEL", LIST);
    pipeline(node, 1_000, i -> List.of("RPUSH", LIST, SMALL));
    pipeline(
        node,
        100,
        batch -> {
          List<Object> words = new ArrayList<>(List.of("ZADD", SORTED_SET));
          for (int i = 0; i < 500; i++) {
            words.addAll(List.of(i, "member".repeat(8) + batch + ":" + i));
          }
          return words;
        });
  }

  private boolean tryAddBatch(Node node) throws IOException {
    try {
      pipeline(node, BATCH_KEYS, i -> List.of("SET", "fill:" + (filledKeys + i), SMALL));
      return true;
    } catch (LimitException e) {
      return false;
    }
  }

  @Override
  public long countMissingFill(Node node) throws IOException {
    return pipeline(node, filledKeys, i -> List.of("STRLEN", "fill:" + i)).stream()
        .filter(length -> !length.equals(new Reply.Int(SMALL.length)))
        .count();
  }

  @Override
  public void write(Node node, int number) throws IOException {
    call(node, "SET", "checked:" + number, number);
  }

  @Override
  public BitSet read(Node node, int limit) throws IOException {
    List<Reply> values = pipeline(node, limit, i -> List.of("GET", "checked:" + i));
    var numbers = new BitSet();
    for (int i = 0; i < limit; i++) {
      numbers.set(i, values.get(i).text().equals(Integer.toString(i)));
    }
    return numbers;
  }

  @Override
  public void freeSpace(Node node) throws IOException {
    List<String> keys = List.of("{z}:copy", "{l}:copy", "feed");
    pipeline(node, keys.size(), i -> List.of("DEL", keys.get(i)));
  }

  @Override
  public void writeLarge(Node node) throws IOException {
    call(node, "SET", "scratch:0", LARGE, "EX", 3);
  }

  @Override
  public List<Shape> shapes() {
    return List.of(
        new Shape(
            "large values",
            burst ->
                repeat(
                    burst,
                    32,
                    (wire, random) ->
                        wire.call("SET", "scratch:" + random.nextInt(1_000), LARGE, "EX", 3))),
        new Shape("large results", CacheStore::largeResults),
        new Shape("subscribers", CacheStore::subscribers),
        new Shape("blocked readers", CacheStore::blockedReaders),
        new Shape("tracking", CacheStore::tracking));
  }

  private static void largeResults(Burst burst) {
    repeat(burst, 16, (wire, random) -> wire.call("LRANGE", LIST, 0, -1));
    repeat(burst, 2, (wire, random) -> wire.call("KEYS", "*"));
    repeat(
        burst, 1, (wire, random) -> wire.call("ZUNION", 2, SORTED_SET, SORTED_SET, "WITHSCORES"));
    repeat(burst, 1, (wire, random) -> wire.call("ZUNIONSTORE", "{z}:copy", 1, SORTED_SET));
    repeat(burst, 1, (wire, random) -> wire.call("COPY", LIST, "{l}:copy", "REPLACE"));
  }

  private static void subscribers(Burst burst) {
    repeat(
        burst,
        1_000,
        (wire, random) -> {
          wire.call("SUBSCRIBE", "news");
          while (!Thread.currentThread().isInterrupted()) {
            wire.reply();
            burst.countReply();
          }
        });
    repeat(
        burst,
        1,
        (wire, random) -> {
          Thread.sleep(250);
          wire.call("PUBLISH", "news", MESSAGE);
        });
  }

  private static void blockedReaders(Burst burst) {
    repeat(burst, 600, (wire, random) -> wire.call("XREAD", "BLOCK", 0, "STREAMS", "feed", "$"));
    repeat(
        burst,
        1,
        (wire, random) -> {
          Thread.sleep(1_000);
          wire.call("XADD", "feed", "MAXLEN", 2, "*", "field", MESSAGE);
        });
  }

  private static void tracking(Burst burst) {
    String prefix = "missing".repeat(300);
    repeat(
        burst,
        4,
        (wire, random) -> {
          wire.call("CLIENT", "TRACKING", "ON");
          while (!Thread.currentThread().isInterrupted()) {
            wire.pipeline(BATCH_KEYS, i -> List.of("GET", prefix + random.nextLong()))
                .forEach(reply -> burst.countReply());
          }
        });
  }

  @Override
  public void stall(Burst burst) {
    int port = burst.node().cacheAddress().getPort();
    burst.hold(100, port, RespClient.request("SUBSCRIBE", "news"));
    burst.hold(20, port, RespClient.request("LRANGE", LIST, "0", "-1"));
  }

  private static void repeat(Burst burst, int clients, Burst.Session session) {
    burst.repeat(clients, Burst.connected(burst.node().cacheAddress().getPort(), session));
  }

  private static void call(Node node, Object... words) throws IOException {
    pipeline(node, 1, i -> List.of(words));
  }

  private static List<Reply> pipeline(Node node, int count, IntFunction<List<?>> command)
      throws IOException {
    List<Reply> replies = new ArrayList<>();
    try (var wire = new Wire(node.cacheAddress().getPort())) {
      while (replies.size() < count) {
        int first = replies.size();
        replies.addAll(
            wire.pipeline(Math.min(BATCH_KEYS, count - first), i -> command.apply(first + i)));
      }
    }
    return replies;
  }
}
