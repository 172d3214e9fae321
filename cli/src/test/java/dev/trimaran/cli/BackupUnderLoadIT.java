package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Backs up a loaded cluster, restores it on other ports, and lets two more nodes join. */
@Tag("slow")
class BackupUnderLoadIT {

  private static final int WRITES_BEFORE_BACKUP = 100;
  private static final int STATIC_KEYS = 3000;
  private static final long EXPIRY_TIME_MS = 32_000_000_000_000L;
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('answer', function() return 42 end)";

  @TempDir private Path directory = Path.of("");

  private final AtomicInteger acknowledged = new AtomicInteger();
  private final AtomicBoolean stop = new AtomicBoolean();

  @AutoClose private final ProcessCluster cluster;

  BackupUnderLoadIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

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

  /** Writes each number to the event store, then to the key-value store, and then to the cache. */
  private void load() {
    try (KvClient store =
            store(new ClusterDirectory(cluster.directory).endpoints(Service.KV).getLast());
        Jedis cache =
            cache(new ClusterDirectory(cluster.directory).endpoints(Service.CACHE).getLast());
        EventLog events =
            events(new ClusterDirectory(cluster.directory).endpoints(Service.EVENTS).getLast())) {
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
      }
    }
  }

  private void fillCache() {
    try (Jedis cache =
        cache(new ClusterDirectory(cluster.directory).endpoints(Service.CACHE).getFirst())) {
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
    String masterKey = masterKeyFlag("0f");
    cluster.create("up --cache-shards 256" + masterKey);
    fillCache();
    Path saved = directory.resolve("backup");
    Path keys = directory.resolve("keys");
    String backup = "backup --to " + saved + " --cache --keys-to " + keys;
    cluster.run(backup);

    var load = CompletableFuture.runAsync(this::load, Thread::startVirtualThread);
    int before;
    try {
      Await.until(
          "the load is running", () -> acknowledged.get() >= WRITES_BEFORE_BACKUP || load.isDone());
      before = acknowledged.get();
      cluster.run(backup);
    } finally {
      stop.set(true);
    }
    load.join();

    cluster.attempt("backup --no-keys --to " + saved).assertFails(4, "includes the cache");
    cluster.run("down --force");
    cluster
        .attempt(backup + " --timeout 5")
        .assertFails(3, "previous backup in " + saved + " is unchanged");
    Invocation.of("backup --verify " + saved).success();

    Files.move(cluster.directory, cluster.directory.resolveSibling("old"));
    String restore =
        "restore " + saved + " --restore-keys " + keys + " --port-base " + FreePorts.pickBase();
    cluster.attempt(restore + masterKeyFlag("1e")).assertFails(1, "master key");
    cluster.run(restore + masterKey);
    cluster.run("up --nodes 3" + masterKey);
    cluster.kill("n1");

    assertRestored(1, before);
    assertRestored(2, before);
    cluster.attempt(backup).assertFails(4, "backup of another cluster");
  }

  private String masterKeyFlag(String hexByte) throws IOException {
    Path file = Files.writeString(directory.resolve("master-" + hexByte), hexByte.repeat(32));
    return " -- --events-master-key-file " + file;
  }

  /** Asserts that a node that joined serves the first {@code count} writes of each system. */
  private void assertRestored(int node, int count) {
    List<String> values = IntStream.range(0, count).mapToObj(i -> "value-" + i).toList();
    long storedKeys;
    try (KvClient store =
        store(new ClusterDirectory(cluster.directory).endpoints(Service.KV).get(node))) {
      var prefix =
          RangeRequest.newBuilder()
              .setKey(KvClient.bytes("key-"))
              .setRangeEnd(KvClient.bytes("key."));
      var range = KvClient.join(store.range(prefix.build()));
      assertThat(range.getKvsList()).map(kv -> kv.getValue().toStringUtf8()).containsAll(values);
      assertThat(range.getHeader().getRevision()).isGreaterThan(1_000_000_000L);
      storedKeys = range.getCount();
    }
    String endpoint = new ClusterDirectory(cluster.directory).endpoints(Service.EVENTS).get(node);
    String events =
        Invocation.of("stream read log --timeout 90 --max 100000 --endpoint " + endpoint).success();
    for (int i = 0; i < storedKeys; i++) {
      assertThat(events)
          .as("the store must not be ahead of the events")
          .contains("{\"secret\":" + i + "}");
    }
    cluster.run("cache get key-0");
    try (Jedis cache =
        cache(new ClusterDirectory(cluster.directory).endpoints(Service.CACHE).get(node))) {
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
