package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.RangeRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Backs up a loaded cluster, restores it on other ports, and lets two more nodes join. */
@Tag("long")
@Timeout(220)
class BackupUnderLoadIT extends WithLocalCluster {

  private static final int WRITES_BEFORE_BACKUP = 100;
  private static final int STATIC_KEYS = 3000;
  private static final long EXPIRY_TIME_MS = 32_000_000_000_000L;
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('answer', function() return 42 end)";

  @TempDir private Path directory = Path.of("");

  private final AtomicInteger acknowledged = new AtomicInteger();
  private final AtomicBoolean stop = new AtomicBoolean();
  private final CountDownLatch warm = new CountDownLatch(WRITES_BEFORE_BACKUP);

  private static KvClient store(String endpoint) {
    return KvClient.connect(
        KvClientConfig.of(List.of(endpoint)).withTimeout(Duration.ofSeconds(60)));
  }

  private static Jedis cache(String endpoint) {
    HostAndPort address = HostAndPort.from(endpoint);
    return new Jedis(address.getHost(), address.getPort(), 60_000);
  }

  private static EventLog events(String endpoint) {
    return RemoteEventLog.connect(RemoteConfig.of(endpoint).withTimeout(Duration.ofSeconds(60)));
  }

  /** Runs a command line in which {@code @} stands for the test's directory. */
  private Invocation invoke(String line) {
    String expanded = line.replace("CLUSTER", cluster().toString()).replace("@", directory + "/");
    return Invocation.of(expanded);
  }

  private void succeed(String line) {
    Invocation result = invoke(line);
    assertThat(result.exit()).as("%s: %s", line, result.err()).isZero();
  }

  private static int portBase() {
    return ThreadLocalRandom.current().nextInt(10_000, 12_000);
  }

  /** Writes each number to the event store, then to the key-value store, and then to the cache. */
  private void load() {
    try (KvClient store = store(LocalCluster.endpoints(cluster()).getLast());
        Jedis cache = cache(LocalCluster.cacheEndpoints(cluster()).getLast());
        EventLog events = events(LocalCluster.eventsEndpoints(cluster()).getLast())) {
      for (int i = 0; !stop.get(); i++) {
        byte[] data = ("{\"secret\":" + i + "}").getBytes(UTF_8);
        byte[] metadata = ("{\"$subject\":\"person-" + i % 7 + "\"}").getBytes(UTF_8);
        var event =
            new ProposedEvent(
                UUID.randomUUID(), "Written", ContentType.JSON, data, metadata, List.of());
        events.append(Append.to("log", ExpectedRevision.ANY, List.of(event)));
        KvClient.join(store.put("key-" + i, "value-" + i));
        cache.set("key-" + i, "value-" + i);
        acknowledged.set(i + 1);
        warm.countDown();
      }
    }
  }

  private void fillCache() {
    try (Jedis cache = cache(LocalCluster.cacheEndpoints(cluster()).getFirst())) {
      cache.functionLoad(LIBRARY);
      cache.select(3);
      try (var pipeline = cache.pipelined()) {
        IntStream.range(0, STATIC_KEYS).forEach(i -> pipeline.hset("hash-" + i, "field", "" + i));
      }
      cache.rpush("list-" + "x".repeat(100), "a", "b");
      cache.pexpireAt("hash-1", EXPIRY_TIME_MS);
    }
  }

  @Test
  void aBackupUnderLoadRestoresElsewhereWithEverythingAcknowledged() throws Exception {
    Files.writeString(directory.resolve("master"), "0f".repeat(32));
    Files.writeString(directory.resolve("other-master"), "1e".repeat(32));
    String masterKey = " -- --events-master-key-file @master";
    succeed(
        "up --dir CLUSTER --timeout 120 --cache-vnodes 256 --port-base " + portBase() + masterKey);
    fillCache();
    String backup = "backup --dir CLUSTER --timeout 60 --to @backup --cache --keys-to @keys";
    succeed(backup);
    var load = CompletableFuture.runAsync(this::load);
    var _ =
        load.whenComplete(
            (_, _) -> IntStream.range(0, WRITES_BEFORE_BACKUP).forEach(_ -> warm.countDown()));
    warm.await();
    int before = acknowledged.get();
    succeed(backup);
    stop.set(true);
    load.join();
    invoke("backup --dir CLUSTER --to @backup").assertFails(4, "includes the cache");
    run("down --force");
    invoke(backup)
        .assertFails(3, "previous backup in " + directory.resolve("backup") + " is unchanged");
    succeed("backup --verify @backup");

    Files.move(cluster(), cluster().resolveSibling("old"));
    String restore = "restore @backup --dir CLUSTER --restore-keys @keys --port-base " + portBase();
    invoke(restore + " -- --events-master-key-file @other-master").assertFails(1, "master key");
    succeed(restore + masterKey);
    succeed("up --dir CLUSTER --timeout 120 --nodes 3" + masterKey);
    kill("n1");

    assertRestored(1, before);
    assertRestored(2, before);
    invoke(backup).assertFails(4, "backup of another cluster");
  }

  /** Asserts that a node that joined serves the first {@code count} writes of each system. */
  private void assertRestored(int node, int count) {
    List<String> values = IntStream.range(0, count).mapToObj(i -> "value-" + i).toList();
    long storedKeys;
    try (KvClient store = store(LocalCluster.endpoints(cluster()).get(node))) {
      var prefix =
          RangeRequest.newBuilder()
              .setKey(KvClient.bytes("key-"))
              .setRangeEnd(KvClient.bytes("key."));
      var range = KvClient.join(store.range(prefix.build()));
      assertThat(range.getKvsList()).map(kv -> kv.getValue().toStringUtf8()).containsAll(values);
      assertThat(range.getHeader().getRevision()).isGreaterThan(1_000_000_000L);
      storedKeys = range.getCount();
    }
    String endpoint = LocalCluster.eventsEndpoints(cluster()).get(node);
    String events =
        invoke("stream read log --timeout 60 --max 100000 --endpoint " + endpoint).out();
    for (int i = 0; i < storedKeys; i++) {
      assertThat(events)
          .as("the store must not be ahead of the events")
          .contains("{\"secret\":" + i + "}");
    }
    run("cache get key-0 --timeout 60");
    try (Jedis cache = cache(LocalCluster.cacheEndpoints(cluster()).get(node))) {
      assertThat(IntStream.range(0, count).mapToObj(i -> cache.get("key-" + i))).isEqualTo(values);
      assertThat(cache.fcall("answer", List.of(), List.of())).isEqualTo(42L);
      cache.select(3);
      assertThat(cache.dbSize()).isEqualTo(STATIC_KEYS + 1);
      assertThat(cache.hget("hash-7", "field")).isEqualTo("7");
      assertThat(cache.pexpireTime("hash-1")).isEqualTo(EXPIRY_TIME_MS);
      assertThat(cache.lrange("list-" + "x".repeat(100), 0, -1)).containsExactly("a", "b");
    }
  }
}
