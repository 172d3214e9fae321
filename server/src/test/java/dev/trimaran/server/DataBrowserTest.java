package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The routes of the dashboard's data browser, on one node that runs all three systems. */
@Tag("slow")
class DataBrowserTest extends DataBrowserNode {

  private static final List<String> ROUTES =
      List.of(
          "GET data/entries",
          "GET data/entry",
          "POST data/entry",
          "POST data/entry/expire",
          "POST data/entry/delete",
          "GET data/events",
          "GET data/event",
          "GET data/streams",
          "GET data/stream",
          "POST data/stream/delete");

  /** Follows the cursors to the end, and returns the given field of each page's items. */
  private List<List<String>> pages(String pointer, String route, String... fields)
      throws IOException {
    List<List<String>> pages = new ArrayList<>();
    String cursor = "";
    do {
      List<String> all = new ArrayList<>(List.of(fields));
      all.addAll(List.of("cursor", cursor));
      JsonNode page = ok(route, all.toArray(String[]::new));
      pages.add(
          page.get("items").valueStream().map(item -> item.at(pointer).asString("")).toList());
      cursor = page.get("next").asString();
    } while (!cursor.isEmpty());
    return pages;
  }

  @Test
  void theOldestContenderHoldsALock() throws IOException {
    int clientPort = Objects.requireNonNull(node.store()).clientPorts().getFirst();
    try (var kv = KvClient.connect(List.of("127.0.0.1:" + clientPort))) {
      kv.leaseGrant(LeaseGrantRequest.newBuilder().setID(0xab).setTTL(600).build()).join();
      for (String key : List.of("lock/nested/other", "lock/ab-7", "lock/ab", "lock/ab-1@shop%2F")) {
        kv.put(PutRequest.newBuilder().setKey(KvClient.bytes(key)).setLease(0xab).build()).join();
      }
    }
    assertThat(flat(pages("/lock/position", "GET data/keys", "prefix", "lock/")))
        .containsExactly("1", "2", "0", "");
    assertThat(flat(pages("/lock/holder", "GET data/keys", "prefix", "lock/ab-1")))
        .containsExactly("lock/ab-7");
    deleteKey("lock/ab-7");
    assertThat(ok("GET data/key", "key", "lock/ab").path("lock"))
        .hasToString("{\"position\":0,\"waiting\":1,\"holder\":\"lock/ab\"}");
  }

  private void deleteKey(String key) throws IOException {
    String seen = ok("GET data/key", "key", key).at("/shown/revision").asString();
    ok("POST data/key/delete", "key", key, "seen", seen);
  }

  private static List<String> flat(List<List<String>> pages) {
    return pages.stream().flatMap(List::stream).toList();
  }

  private static List<String> numbered(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).toList();
  }

  private void etcd(String method, Map<String, Object> body) throws IOException {
    int storePort = requireNonNull(node.store()).clientPorts().getFirst();
    String json = JsonMapper.shared().writeValueAsString(body);
    assertThat(http(storePort, "POST /v3/kv/" + method, json, "").status()).isEqualTo(200);
  }

  private void putAll(List<String> keys) throws IOException {
    for (int i = 0; i < keys.size(); i += 125) {
      List<?> puts =
          keys.subList(i, Math.min(keys.size(), i + 125)).stream()
              .map(key -> Map.of("request_put", Map.of("key", key.getBytes(UTF_8))))
              .toList();
      etcd("txn", Map.of("success", puts));
    }
  }

  @Test
  void keysArePagedAndSearched() throws IOException {
    List<String> keys = numbered("page/%03d", 100);
    putAll(keys);
    putAll(List.of("page0", "long/" + "k".repeat(5_000)));
    assertThat(pages("/key", "GET data/keys", "prefix", "page/"))
        .containsExactly(keys.subList(0, 50), keys.subList(50, 100));
    assertThat(flat(pages("/key", "GET data/keys", "prefix", "page/", "contains", "77")))
        .containsExactly("page/077");
    assertThat(ok("GET data/keys", "prefix", "long/").at("/items/0/keyTooLong").asBoolean())
        .isTrue();
    assertRejected(400, "at most 4 KiB", "GET data/key", "key", "k".repeat(5_000));
  }

  @Test
  void theWorkOfARequestIsLimitedAndAdjacentDeletedKeysAreSkipped() throws IOException {
    putAll(numbered("many/%05d", 20_010));
    assertThat(pages("/key", "GET data/keys", "prefix", "many/", "contains", "20009"))
        .containsExactly(List.of(), List.of("many/20009"));
    etcd(
        "deleterange",
        Map.of("key", "many/".getBytes(UTF_8), "range_end", "many/20009".getBytes(UTF_8)));
    assertThat(pages("/key", "GET data/keys", "prefix", "many/"))
        .containsExactly(List.of("many/20009"));
  }

  @Test
  void binaryKeysAndValuesCanBeWrittenListedAndDeleted() throws IOException {
    List<String> keys = List.of("\\xff", "\\xff\\x00", "\\xff\\x5cx41", "\\xff\\xff", "\\xffü\\");
    for (String key : keys) {
      ok("POST data/key", "key", key, "value", "00 ff", "encoding", "hex");
    }
    assertThat(flat(pages("/key", "GET data/keys", "prefix", "\\xff")))
        .containsExactlyInAnyOrderElementsOf(keys);
    assertThat(ok("GET data/key", "key", "\\xff\\x00").at("/shown/value/hex").asString())
        .isEqualTo("00ff");
    deleteKey("\\xff");
    assertThat(flat(pages("/key", "GET data/keys", "prefix", "\\xff"))).hasSize(4);
    assertRejected(404, "does not exist", "POST data/key/delete", "key", "\\xff");
    assertRejected(400, "key is required", "POST data/key/delete");
    assertRejected(
        400, "hexadecimal", "POST data/key", "key", "k", "value", "f", "encoding", "hex");
  }

  @Test
  void historyIncludesDeletionsAndEndsAtTheCompaction() throws IOException {
    ok("POST data/key", "key", "h", "value", "first");
    String first = ok("GET data/key", "key", "h").at("/shown/revision").asString();
    deleteKey("h");
    for (int i = 0; i < 20; i++) {
      String revision =
          i == 0 ? "0" : ok("GET data/key", "key", "h").at("/shown/revision").asString();
      ok("POST data/key", "key", "h", "value", "v" + i, "seen", revision);
    }
    List<List<String>> history = pages("/value/text", "GET data/key", "key", "h");
    assertThat(history).containsExactly(numbered("v%d", 20).reversed(), List.of("", "first"));
    JsonNode old = ok("GET data/key", "key", "h", "revision", first);
    assertThat(old.at("/shown/value/text").asString()).isEqualTo("first");
    assertThat(old.get("isLatest").asBoolean()).isFalse();

    etcd("compaction", Map.of("revision", old.at("/items/1/revision").asString()));
    assertThat(flat(pages("/value/text", "GET data/key", "key", "h")))
        .containsExactly("v19", "v18");
    assertThat(ok("GET data/key", "key", "h", "revision", first).has("shown")).isFalse();
  }

  @Test
  void anEditKeepsTheLeaseAndDoesNotOverwriteAnotherWrite() throws IOException {
    ok("POST data/key", "key", "leased", "value", "1", "ttlSeconds", "3600");
    JsonNode before = ok("GET data/key", "key", "leased").get("shown");
    assertThat(before.at("/expiry/grantedMs").asLong()).isEqualTo(3_600_000);
    assertThat(before.at("/expiry/ttlMs").asLong()).isPositive();
    String revision = before.get("revision").asString();
    ok("POST data/key", "key", "leased", "value", "2", "seen", revision);
    assertRejected(409, "has changed", "POST data/key", "key", "leased", "seen", revision);
    assertRejected(409, "already exists", "POST data/key", "key", "leased", "ttlSeconds", "5");
    assertRejected(400, "100 years", "POST data/key", "key", "new", "ttlSeconds", "0");
    JsonNode after = ok("GET data/keys", "prefix", "leased").at("/items/0");
    assertThat(after.at("/value/text").asString()).isEqualTo("2");
    assertThat(after.get("lease")).isEqualTo(before.get("lease"));
  }

  @Test
  void cacheKeysArePagedAndASearchDoesBoundedWork() throws IOException {
    try (Jedis redis = redis(1)) {
      redis.mset(numbered("k%d", 400).toArray(String[]::new));
      List<List<String>> pages = pages("/key", "GET data/entries", "db", "1");
      assertThat(pages).hasSizeGreaterThan(2);
      assertThat(flat(pages)).hasSize(200).doesNotHaveDuplicates();

      redis.mset(numbered("k%d", 60_000).toArray(String[]::new));
      redis.sadd("k7:set", "member");
      pages = pages("/key", "GET data/entries", "db", "1", "pattern", "k7*", "type", "set");
      assertThat(pages).hasSizeGreaterThan(1);
      assertThat(flat(pages)).containsExactly("k7:set");
    }
    assertRejected(400, "database 99", "GET data/entries", "db", "99");
    assertRejected(400, "expected string", "GET data/entries", "type", "tree");
    assertRejected(400, "first page", "GET data/entries", "cursor", "x");
  }

  @Test
  void everyCollectionIsPagedCompletely() throws IOException {
    List<String> values = numbered("v%03d", 600);
    try (Jedis redis = redis(0);
        var batch = redis.pipelined()) {
      for (String value : values) {
        batch.hset("hash", "f" + value, value);
        batch.rpush("list", value);
        batch.sadd("set", value);
        batch.zadd("zset", 1.5, value);
        batch.sendCommand(() -> "XADD".getBytes(UTF_8), "stream", "*", "f", value);
      }
    }
    for (String key : List.of("hash", "list", "set", "zset", "stream")) {
      String pointer = key.equals("stream") ? "/fields/0/value/text" : "/value/text";
      List<List<String>> pages = pages(pointer, "GET data/entry", "key", key);
      assertThat(pages).as(key).hasSizeGreaterThan(3);
      assertThat(flat(pages)).as(key).containsExactlyInAnyOrderElementsOf(values);
    }
    assertThat(ok("GET data/entry", "key", "zset").at("/items/0/score").asString())
        .isEqualTo("1.5");
  }

  @Test
  void longValuesAreTruncatedButKeepTheirSize() throws IOException {
    try (Jedis redis = redis(0)) {
      redis.set("long", "a" + "ü".repeat(50_000));
      redis.rpush("longs", "x".repeat(200_000), "after");
      redis.pfadd("visitors", "a", "b");
      redis.hset("session", "token", "t");
      redis.hexpire("session", 3_600, "token");
    }
    JsonNode value = ok("GET data/entry", "key", "long").get("value");
    assertThat(value.get("size").asInt()).isEqualTo(100_001);
    assertThat(value.get("truncated").asBoolean()).isTrue();
    assertThat(value.get("text").asString()).as("a split character is omitted").hasSize(32_768);
    JsonNode items = ok("GET data/entry", "key", "longs").get("items");
    assertThat(items.at("/0/value/size").asInt()).isEqualTo(200_000);
    assertThat(items.at("/1/value/text").asString()).isEqualTo("after");
    assertThat(ok("GET data/entry", "key", "visitors").get("distinct").asInt()).isEqualTo(2);
    assertThat(ok("GET data/entry", "key", "session").at("/items/0/ttlMs").asLong()).isPositive();
  }

  @Test
  void cacheWritesKeepTheTtlAndNeverReplaceAnotherType() throws IOException {
    String write = "POST data/entry";
    for (String type : List.of("string", "hash", "list", "set", "zset", "stream")) {
      String key = "\\xfe" + type;
      ok(
          write,
          "key",
          key,
          "type",
          type,
          "create",
          "1",
          "field",
          "e",
          "score",
          "1",
          "ttlSeconds",
          "3600");
      String seen = ok("GET data/entry", "key", key).get("seen").asString();
      ok(write, "key", key, "type", type, "field", "f", "score", "2", "value", "v", "seen", seen);
      JsonNode entry = ok("GET data/entries", "pattern", key).at("/items/0");
      assertThat(entry.get("type").asString()).isEqualTo(type);
      assertThat(entry.get("length").asInt()).isEqualTo(type.equals("string") ? 1 : 2);
      assertThat(entry.get("ttlMs").asLong()).isPositive();
    }
    String key = "\\xfehash";
    assertRejected(409, "has changed", write, "key", key, "type", "string");
    assertRejected(409, "already exists", write, "key", key, "type", "set", "create", "1");
    ok("POST data/entry/expire", "key", key);
    assertThat(ok("GET data/entry", "key", key).get("ttlMs").asLong()).isEqualTo(-1);
    ok(
        "POST data/entry/delete",
        "key",
        key,
        "seen",
        ok("GET data/entry", "key", key).get("seen").asString());
    assertThat(ok("GET data/entry", "key", key).get("type").asString()).isEqualTo("none");
    assertRejected(404, "does not exist", "POST data/entry/expire", "key", key, "ttlSeconds", "5");

    ok(
        write,
        "key",
        "\\x",
        "type",
        "string",
        "create",
        "1",
        "db",
        "2",
        "value",
        "of the empty key");
    assertThat(flat(pages("/key", "GET data/entries", "db", "2"))).containsExactly("\\x");
    try (Jedis redis = redis(2)) {
      assertThat(redis.get("")).isEqualTo("of the empty key");
    }
  }

  @Test
  void cacheConnectionsAreReusedWithoutBypassingANewPassword() throws IOException {
    try (Jedis redis = redis(0)) {
      ok("GET data/entry", "key", "k");
      String accepted =
          redis
              .info("stats")
              .lines()
              .filter(line -> line.startsWith("total_conn"))
              .findFirst()
              .orElseThrow();
      ok("GET data/entries");
      ok("GET data/entry", "key", "k");
      assertThat(redis.info("stats").lines()).contains(accepted);

      redis.clientKill(ClientKillParams.clientKillParams().type(ClientType.NORMAL));
      ok("POST data/entry", "key", "reconnected", "type", "string", "create", "1", "value", "v");

      redis.configSet("requirepass", "set at run time");
      try {
        assertRejected(503, "NOAUTH", "GET data/entry", "key", "k");
        assertRejected(503, "NOAUTH", "GET data/entry", "key", "k");
      } finally {
        redis.auth("set at run time");
        redis.configSet("requirepass", "");
      }
    }
  }

  @Test
  void eventsArePagedSearchedAndSoftDeleted() throws IOException {
    List<String> data = numbered("{\"n\":90071992547409%02d}", 52);
    for (String each : data) {
      ok("POST events", "stream", "order-1", "type", "Placed", "data", each);
    }
    ok("POST events", "stream", "other-1", "type", "Noted", "data", "1");
    for (String stream : List.of("order-1", "$ce-order", "$idx-et-Placed")) {
      assertThat(flat(pages("/data/text", "GET data/events", "stream", stream)))
          .isEqualTo(data.reversed());
    }
    assertThat(pages("/data/text", "GET data/events", "contains", "Placed"))
        .containsExactly(data.reversed().subList(0, 50), data.reversed().subList(50, 52));
    JsonNode found = ok("GET data/events", "contains", "40907").at("/items/0");
    assertThat(found.get("createdMs").asLong()).isPositive();
    assertThat(ok("GET data/event", "position", found.get("position").asString()).get(0))
        .isEqualTo(found);

    ok("POST data/stream/delete", "stream", "order-1", "seen", "51");
    assertThat(ok("GET data/events", "stream", "order-1").get("items")).isEmpty();
    assertThat(flat(pages("/state", "GET data/streams", "contains", "order")))
        .containsExactly("soft_deleted");
    assertRejected(404, "already deleted", "POST data/stream/delete", "stream", "order-1");
    assertRejected(404, "does not exist", "POST data/stream/delete", "stream", "never");
    assertRejected(400, "system streams", "POST data/stream/delete", "stream", "$users");
  }

  record Added(int amount) {}

  record Sum(int total) {}

  private static final Decider<Integer, Sum, Added> RULES =
      Decider.of(
          new Sum(0),
          (count, sum) -> IntStream.range(0, count).mapToObj(Added::new).toList(),
          (sum, added) -> new Sum(sum.total() + added.amount()));

  @Test
  void browsingAStreamShowsItsAggregateSnapshots() throws IOException {
    var log = RemoteEventLog.connect(requireNonNull(node.events()).address().toString());
    var snapshots = Snapshots.of(Sum.class, SnapshotPolicy.everyEvents(1000));
    try (var store = EventStore.over(log, JsonEvents.of(Added.class)).keeping(snapshots)) {
      store.handle("sum-1", RULES, 1);
      store.handle("long-sum-1", RULES, 5);
      assertThat(store.snapshot("long-sum-1", RULES)).isTrue();
      store.handle("long-sum-1", RULES, 25);

      JsonNode latest = ok("GET data/stream");
      assertThat(latest.get("stream").asString()).isEqualTo("long-sum-1");
      assertThat(latest.at("/event/revision").asString()).isEqualTo("29");
      assertThat(latest.at("/nearby/0/revision").asLong()).isEqualTo(21);
      assertThat(latest.at("/snapshots/0/revision").asLong()).isEqualTo(4);
      assertThat(latest.at("/snapshots/0/data/text").asString())
          .startsWith("{\"state\":{\"total\":10},\"revision\":4,\"event\":");
      JsonNode third = ok("GET data/stream", "stream", "long-sum-1", "revision", "2");
      assertThat(third.at("/event/data/text").asString()).isEqualTo("{\"amount\":2}");
      assertThat(ok("GET data/stream", "stream", "sum-1").get("snapshots")).isEmpty();

      ok("POST data/stream/delete", "stream", "long-sum-1", "seen", "29");
      assertThat(ok("GET data/stream", "stream", "long-sum-1").has("event")).isFalse();
      store.handle("long-sum-1", RULES, 1);
      JsonNode recreated = ok("GET data/stream", "stream", "long-sum-1", "revision", "0");
      assertThat(recreated.at("/event/revision").asString()).isEqualTo("30");
      assertThat(recreated.get("snapshots")).isEmpty();
    }
    assertRejected(400, "system stream", "GET data/stream", "stream", "$users");
  }

  @Test
  void eventsCanBeReadWhileOthersAreAppended(@TempDir Path directory) throws IOException {
    int other = FreePorts.pick();
    try (RunningRoles busy = start(directory, other, Map.of(), "--roles=events")) {
      busy.ready().join();
      String address = requireNonNull(busy.events()).address().toString();
      var appends =
          CompletableFuture.runAsync(() -> appendBatches(address), Thread::startVirtualThread);
      do {
        for (String route : List.of("events", "data/streams", "data/events", "data/stream")) {
          Response response = http(other, "GET /api/" + route + "?stream=absent", "", "");
          assertThat(response.status()).as("%s: %s", route, response.body()).isEqualTo(200);
        }
      } while (!appends.isDone());
      appends.join();
    }
  }

  private static void appendBatches(String address) {
    try (var store = EventStore.over(RemoteEventLog.connect(address), JsonEvents.of(Added.class))) {
      for (int i = 0; i < 100; i++) {
        store.handle("sum-" + i, RULES, 500);
      }
    }
  }

  @Test
  void crossSiteRequestsAreRejected() throws IOException {
    for (String route : ROUTES) {
      String request = route.replace(" ", " /api/");
      assertThat(http(port, request, "{}", "Origin: http://example.org\r\n").status())
          .isEqualTo(403);
    }
  }

  @Test
  void storesThatRequireAuthenticationNeedTheDashboardPassword(@TempDir Path directory)
      throws IOException {
    int other = FreePorts.pick();
    var secrets = new HashMap<>(Map.of("TRIMARAN_CACHE_PASSWORD", "of the cache"));
    String[] flags = {"--roles=cache,events", "--events-authentication=on"};
    for (int status : List.of(403, 401)) {
      try (var _ = start(directory, other, secrets, flags)) {
        for (String route : ROUTES) {
          assertThat(http(other, route.replace(" ", " /api/"), "{}", "").status())
              .as(route)
              .isEqualTo(status);
        }
        String login = Base64.getEncoder().encodeToString(":sesame".getBytes(UTF_8));
        String header = "Authorization: Basic " + login + "\r\n";
        assertThat(http(other, "GET /api/data/entries", "", header).status())
            .isEqualTo(status == 401 ? 200 : 403);
      }
      secrets.put("TRIMARAN_DASHBOARD_PASSWORD", "sesame");
    }
  }
}
