package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A write from the dashboard destroys nothing that its user has not seen, and happens once. */
@Tag("slow")
class DataConflictsTest extends DataBrowserNode {

  private static final String ENTRY = "POST data/entry";

  private static String[] withSeen(String seen, String... fields) {
    return Stream.concat(Stream.of("seen", seen), Stream.of(fields)).toArray(String[]::new);
  }

  /** Asserts a conflict that shows {@code current}, and returns the version that resolves it. */
  private String conflict(String current, String route, String seen, String... fields)
      throws IOException {
    Response response = call(route, withSeen(seen, fields));
    assertThat(response.status()).as("%s", response.body()).isEqualTo(409);
    assertThat(response.body().get("current").toString()).contains(current);
    return response.body().at("/current/seen").asString();
  }

  private String seen(String key) throws IOException {
    return ok("GET data/entry", "key", key).get("seen").asString();
  }

  @Test
  void aDeletionSparesANewerValue() throws IOException {
    ok("POST data/key", "key", "k", "value", "old");
    String old = conflict("old", "POST data/key", "0", "key", "k", "value", "new");
    ok("POST data/key", "key", "k", "value", "new", "seen", old);
    ok(
        "POST data/key/delete",
        "key",
        "k",
        "seen",
        conflict("new", "POST data/key/delete", old, "key", "k"));
    assertThat(conflict("seen", "POST data/key", old, "key", "k")).isEqualTo("0");

    try (Jedis redis = redis(0)) {
      redis.hset("cart", "apples", "one");
      String seen = seen("cart");
      redis.hset("cart", "apples", "two");
      seen = conflict("two", "POST data/entry/delete", seen, "key", "cart");
      ok("POST data/entry/delete", "key", "cart", "seen", seen);
      assertThat(redis.exists("cart")).isFalse();
    }

    ok("POST events", "stream", "s", "type", "t", "data", "1");
    ok("POST events", "stream", "s", "type", "t", "data", "2");
    assertThat(conflict("1", "POST data/stream/delete", "0", "stream", "s")).isEqualTo("1");
    assertThat(ok("GET data/events", "stream", "s").get("items")).hasSize(2);
  }

  @Test
  void anEditOfAStringShowsAnotherClientsValueFirst() throws IOException {
    String[] edit = {"key", "name", "type", "string", "value", "mine"};
    try (Jedis redis = redis(0)) {
      redis.setex("name", 3_600, "ada");
      String seen = seen("name");
      redis.setex("name", 3_600, "bob");
      seen = conflict("bob", ENTRY, seen, edit);
      assertThat(redis.get("name")).isEqualTo("bob");
      ok(ENTRY, withSeen(seen, edit));
      assertThat(redis.get("name")).isEqualTo("mine");
      assertThat(redis.ttl("name")).isPositive();
    }
  }

  @Test
  void anElementConflictsOnlyWithItsOwnValue() throws IOException {
    String[] edit = {"key", "user", "type", "hash", "field", "city", "value", "Rome"};
    String[] rank = {"key", "ranks", "type", "zset", "score", "2", "value", "ada"};
    try (Jedis redis = redis(0)) {
      redis.hset("user", "city", "Oslo");
      String seen = ok("GET data/entry", "key", "user").at("/items/0/seen").asString();
      conflict("Oslo", ENTRY, "", edit);
      redis.hset("user", "age", "7");
      ok(ENTRY, withSeen(seen, edit));
      conflict("Rome", ENTRY, seen, edit);
      redis.del("user");
      conflict("none", ENTRY, "", edit);

      redis.zadd("ranks", 1.5, "ada");
      ok(ENTRY, withSeen(conflict("1.5", ENTRY, "", rank), rank));
      assertRejected(
          400,
          "score",
          ENTRY,
          "key",
          "ranks",
          "type",
          "zset",
          "create",
          "1",
          "seen",
          seen("ranks"));
      assertThat(redis.zscore("ranks", "ada")).isEqualTo(2);
    }
  }

  @Test
  void concurrentEditorsLoseNoUpdate() throws IOException {
    ok(ENTRY, "key", "counter", "type", "string", "create", "1", "value", "0");
    var written = new AtomicInteger();
    Callable<Boolean> editor =
        () -> {
          for (int i = 0; i < 100; i++) {
            JsonNode read = ok("GET data/entry", "key", "counter");
            String next = Integer.toString(read.at("/value/text").asInt() + 1);
            String[] edit = {"key", "counter", "type", "string", "value", next};
            int status = call(ENTRY, withSeen(read.get("seen").asString(), edit)).status();
            written.addAndGet(status == 200 ? 1 : 0);
          }
          return true;
        };
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, 4).forEach(_ -> threads.execute(new FutureTask<>(editor)));
    }
    assertThat(ok("GET data/entry", "key", "counter").at("/value/text").asInt())
        .isEqualTo(written.get())
        .isGreaterThanOrEqualTo(100);
  }

  @Test
  void aRepeatedAppendHappensOnce() throws IOException {
    for (String type : List.of("list", "stream")) {
      ok(ENTRY, "key", type, "type", type, "create", "1", "field", "f", "value", "first");
      String seen = seen(type);
      ok(ENTRY, "key", type, "type", type, "field", "f", "value", "of another client");
      String[] append = {"key", type, "type", type, "field", "f", "value", "job"};
      ok(ENTRY, withSeen(seen, append));
      ok(ENTRY, withSeen(conflict("job", ENTRY, seen, append), append));
      assertThat(ok("GET data/entry", "key", type).get("length").asInt()).isEqualTo(4);
    }
    String[] event = {"stream", "once", "type", "t", "data", "1", "form", "a"};
    ok("POST events", event);
    assertThat(ok("POST events", event).toString()).contains("Already appended at revision 0");
    ok("POST events", "stream", "once", "type", "t", "data", "2", "form", "a");
    ok("POST events", "stream", "once", "type", "t", "data", "1", "form", "b");
    assertThat(ok("GET data/events", "stream", "once").get("items")).hasSize(3);
  }

  @Test
  void namesAreVisibleAndCanBeOpened() throws IOException {
    assertRejected(400, "key is required", "POST data/key", "key", "  ");
    assertRejected(400, "field is required", ENTRY, "key", "h", "type", "hash", "field", " ");
    assertRejected(400, "are required", "POST events", "stream", " ", "type", "t", "data", "1");
    try (Jedis redis = redis(1)) {
      redis.set("  ", "blank");
      assertThat(ok("GET data/entries", "db", "1").at("/items/0/key").asString())
          .isEqualTo("\\x20 ");
      redis.set("a\\x41", "v".repeat(2_000_000));
      Await.asserted(
          () -> assertThat(lastReport().at("/big/0/1").asString("")).isEqualTo("a\\x5cx41"));
    }
  }

  private JsonNode lastReport() throws IOException {
    try (var in = URI.create("http://127.0.0.1:" + port + "/api/node").toURL().openStream()) {
      return JsonMapper.shared()
          .readTree(new String(in.readAllBytes(), UTF_8).lines().toList().getLast());
    }
  }
}
