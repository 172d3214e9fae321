package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assertions.fail;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;

/** Hits that the embedded cache serves on the caller's thread. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class DirectReadsTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private static EmbeddedFixture fixture;
  private static Cache<String, String> cache;
  private static Jedis port;

  @BeforeAll
  static void start() {
    fixture = new EmbeddedFixture(CacheSettings.ofStrings());
    cache = fixture.cache;
    port = fixture.port;
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @BeforeEach
  void reset() {
    port.configSet("maxmemory", "0");
    port.configSet("maxmemory-policy", "allkeys-s3fifo");
    port.configSet("hotkeys-sample", "0");
    port.flushAll();
    port.configResetStat();
  }

  @Test
  void hitsAreCountedButDoNotReachTheEventLoop() {
    String longKey = "k".repeat(2000);
    String longValue = "v".repeat(100_000);
    port.mset("k", "v", longKey, longValue, "", "");
    cache.put("ttl", "v", Duration.ofMillis(500));
    port.sadd("set", "member");

    assertThat(cache.get("k")).contains("v");
    assertThat(cache.get(longKey)).contains(longValue);
    assertThat(cache.getAll(List.of("k", ""))).isEqualTo(Map.of("k", "v", "", ""));
    assertThat(cache.getOrLoad("k", _ -> fail("loaded"))).isEqualTo("v");
    assertThat(cache.getOrRefresh("k", SECOND, HOUR, _ -> fail("loaded"))).isEqualTo("v");
    assertThat(cache.contains("set")).isTrue();
    assertThat(cache.timeToLive("ttl")).contains(Duration.ofMillis(500));
    assertThat(cache.timeToLive("k")).isEmpty();

    assertThat(port.info("commandstats")).doesNotContain("_get", "_mget", "_exists", "_pttl");
    assertThat(port.info("stats")).contains("keyspace_hits:9\r", "keyspace_misses:0\r");
    port.configResetStat();
    assertThat(port.info("stats")).contains("keyspace_hits:0\r");
    assertThatIllegalStateException()
        .isThrownBy(() -> cache.get("set"))
        .withMessageContaining("WRONGTYPE");
  }

  @Test
  void anExpiredKeyIsNotReturnedBeforeItsTimerFires() {
    cache.put("k", "v", HOUR);
    fixture.nowMs += HOUR.toMillis();
    assertThat(cache.get("k")).contains("v");
    fixture.nowMs++;
    assertThat(cache.get("k")).isEmpty();
  }

  @Test
  void aStaleValueStartsARefresh() {
    cache.getOrRefresh("k", SECOND, HOUR, _ -> "old");
    fixture.nowMs += SECOND.toMillis();
    CompletableFuture<String> loading = new CompletableFuture<>();
    assertThat(cache.getOrRefresh("k", SECOND, HOUR, key -> "" + loading.complete(key)))
        .isEqualTo("old");
    assertThat(loading.join()).isEqualTo("k");
  }

  @Test
  void aReturnedArrayIsACopy() {
    try (Cache<String, byte[]> bytes = cache.database(1, Codec.strings(), Codec.bytes())) {
      for (int length : new int[] {1, 5000, 100_000}) {
        bytes.put("k", new byte[length]);
        for (int read = 0; read < 5; read++) {
          bytes.get("k").orElseThrow()[0]++;
          bytes.getAll(List.of("k")).values().forEach(value -> value[0]++);
        }
        assertThat(bytes.get("k").orElseThrow()[0]).isZero();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"allkeys-s3fifo", "allkeys-lru", "allkeys-lfu"})
  void hitsProtectKeysFromEviction(String policy) {
    port.configSet("maxmemory-policy", policy);
    port.configSet("maxmemory-samples", "16");
    port.configSet("maxmemory", "1mb");
    String value = "v".repeat(2000);
    List<String> hot = IntStream.range(0, 10).mapToObj(i -> "hot" + i).toList();
    hot.forEach(key -> cache.put(key, value));
    for (int i = 0; i < 1000; i++) {
      if (i % 50 == 0) {
        fixture.nowMs += SECOND.toMillis();
        hot.forEach(key -> assertThat(cache.get(key)).isPresent());
      }
      cache.put("cold" + i, value);
    }
    assertThat(cache.size()).isLessThan(600);
    assertThat(cache.getAll(hot)).hasSameSizeAs(hot);
  }

  @Test
  void hitsCountForHotKeys() {
    cache.put("popular", "v");
    port.configSet("hotkeys-sample", "4");
    for (int i = 0; i < 1000; i++) {
      cache.get("popular");
    }
    assertThat(port.info("hotkeys")).containsPattern("hot_key_1:.*popular");
  }

  /**
   * The write starts after the reader has taken its stamp, and pauses in its intermediate state.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIntermediateStateIsInvisible(boolean isScript) throws Exception {
    cache.put("k", "before");
    for (int i = 0; i < 3; i++) {
      cache.get("k"); // Saturates the access counter, so that the next read is optimistic.
    }
    Read read = new Read(() -> cache.get("k"));
    CompletableFuture<Void> stamped = new CompletableFuture<>();
    CompletableFuture<Void> halfway = new CompletableFuture<>();
    fixture.onClockRead =
        () -> {
          if (Thread.currentThread() == read.thread && stamped.complete(null)) {
            // Unlike join(), polling does not put this thread into the state WAITING.
            Await.until("the write is in its intermediate state", halfway::isDone);
          }
        };
    fixture.node.listen((database, change, key, value) -> {
      if (halfway.complete(null)) {
        read.awaitParkedOrDone();
      }
    });
    cache.size();
    read.thread.start();
    stamped.join();
    if (isScript) {
      port.eval("redis.call('SET', 'k', 'during') redis.call('SET', 'k', 'after')");
    } else {
      try (Transaction transaction = port.multi()) {
        transaction.set("k", "during");
        transaction.set("k", "after");
        transaction.exec();
      }
    }
    assertThat(read.result.get()).contains("after");
  }

  @Test
  void monitorReportsHits() {
    cache.put("k", "v");
    try (Jedis monitor = fixture.connect()) {
      monitor.sendCommand(Protocol.Command.MONITOR);
      cache.get("k");
      assertThat(monitor.getConnection().getBulkReply()).endsWith("\"GET\" \"k\"");
    }
  }

  @Test
  void clientPauseDelaysHits() throws Exception {
    cache.put("k", "v");
    port.clientPause(1);
    Read read = new Read(() -> cache.get("k")).start();
    assertThat(read.result).isNotDone();
    fixture.nowMs++;
    assertThat(read.result.get()).contains("v");
  }

  @Test
  void aWriteIsInvisibleUntilItIsDurableAndAClosedCacheHasNoHits(@TempDir Path directory)
      throws Exception {
    AtomicReference<@Nullable CompletableFuture<Runnable>> held = new AtomicReference<>();
    try (FileDisk files = FileDisk.open(directory, "cache")) {
      Durability always = new Durability(true, SyncPolicy.ALWAYS, List.of());
      Cache<String, String> durable =
          Cache.start(
              CacheSettings.ofStrings().withDisk(holdingSync(Disk.class, files, held), always));
      try (durable) {
        durable.put("k", "old");
        CompletableFuture<Runnable> sync = new CompletableFuture<>();
        held.set(sync);
        Thread.ofPlatform().daemon().start(() -> durable.put("k", "new"));
        Runnable release = sync.join();
        Read read = new Read(() -> durable.get("k")).start();
        boolean wasEarly = read.result.isDone();
        release.run();
        assertThat(wasEarly).isFalse();
        assertThat(read.result.get()).contains("new");
      }
      assertThatIllegalStateException()
          .isThrownBy(() -> durable.get("k"))
          .withMessageContaining("closed");
    }
  }

  /** Wraps a disk or file. If {@code held} is set, the next sync is passed to it instead of run. */
  private static <T> T holdingSync(
      Class<T> type, T target, AtomicReference<@Nullable CompletableFuture<Runnable>> held) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              var receiver = method.getName().equals("sync") ? held.getAndSet(null) : null;
              if (receiver != null) {
                receiver.complete(new FutureTask<>(() -> method.invoke(target, arguments)));
                return null;
              }
              try {
                Object result = method.invoke(target, arguments);
                return result instanceof DiskFile file
                    ? holdingSync(DiskFile.class, file, held)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  /** A read on a thread of its own. */
  private static final class Read {
    final FutureTask<Optional<String>> result;
    final Thread thread;

    Read(Callable<Optional<String>> call) {
      result = new FutureTask<>(call);
      thread = Thread.ofPlatform().daemon().unstarted(result);
    }

    Read start() {
      thread.start();
      awaitParkedOrDone();
      return this;
    }

    void awaitParkedOrDone() {
      Await.until(
          "the read blocks or completes",
          () -> thread.getState() == Thread.State.WAITING || result.isDone());
    }
  }
}
