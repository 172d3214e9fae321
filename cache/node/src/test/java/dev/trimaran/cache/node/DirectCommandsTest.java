package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;

/** Commands that the embedded cache runs on the caller's thread. */
@Tag("slow")
final class DirectCommandsTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final int WRITERS = 4;

  private final EmbeddedFixture fixture =
      new EmbeddedFixture(CacheSettings.ofStrings().withEventQueue(16));
  private final Cache<String, String> cache = fixture.cache;
  private final Jedis port = fixture.port;

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void everyWriteRunsOnTheCallersThread() {
    Set<Thread> threads = recordWritingThreads();
    // A call that coincides with a timer may be sent to the event loop.
    Await.until(
        "all writes run on this thread",
        () -> {
          threads.clear();
          cache.put("a", "v", HOUR);
          cache.putIfAbsent("b", "v");
          cache.putAll(Map.of("c", "v"));
          cache.putAll(Map.of("d", "v"), HOUR);
          cache.compute("e", _ -> Optional.of("v"));
          cache.getOrLoad("f", key -> key);
          cache.getOrRefresh("g", Duration.ofMinutes(1), HOUR, key -> key);
          cache.remove("a");
          cache.clear();
          return threads.equals(Set.of(Thread.currentThread()));
        });
  }

  @Test
  void missesAreCountedAndPublished() {
    for (int i = 0; i < 200; i++) {
      assertThat(cache.get("k")).isEmpty();
    }
    assertThat(port.info("all")).contains("keyspace_misses:200\r", "cmdstat_get:calls=200,");
    port.configSet("notify-keyspace-events", "Em");
    port.sendCommand(Protocol.Command.SUBSCRIBE, "__keyevent@0__:keymiss");
    cache.get("k");
    assertThat(nextMessage()).isEqualTo("k");
  }

  @Test
  void aWriteAbortsAWatchingTransaction() {
    port.watch("k");
    cache.put("k", "v");
    try (Transaction transaction = port.multi()) {
      transaction.set("k", "other");
      assertThat(transaction.exec()).isNull();
    }
  }

  /** If each message waited for the timer that runs every second, this test would time out. */
  @Test
  void invalidationsAreSentWithoutWaitingForATimer() {
    port.sendCommand(
        Protocol.Command.CLIENT, "TRACKING", "ON", "BCAST", "REDIRECT", "" + port.clientId());
    port.sendCommand(Protocol.Command.SUBSCRIBE, "__redis__:invalidate");
    for (int i = 0; i < 700; i++) {
      cache.put("k" + i, "v");
      Object keys = port.getConnection().getObjectMultiBulkReply().getLast();
      assertThat(BuilderFactory.STRING_LIST.build(keys)).containsExactly("k" + i);
    }
  }

  @Test
  void aSubscriberReceivesTheEventsOfConcurrentWritersInOrder() {
    port.configSet("notify-keyspace-events", "E$");
    port.sendCommand(Protocol.Command.SUBSCRIBE, "__keyevent@0__:set");
    var writers =
        startWriters(
            writer -> IntStream.range(0, 3000).forEach(i -> cache.put(writer + ":" + i, "v")));
    int[] received = new int[WRITERS];
    for (int i = 0; i < WRITERS * 3000; i++) {
      String key = nextMessage();
      int writer = key.charAt(0) - '0';
      assertThat(key).isEqualTo(writer + ":" + received[writer]++);
    }
    writers.join();
  }

  @Test
  void anEarlierTtlWakesTheEventLoop() {
    cache.put("late", "v", Duration.ofDays(1000));
    CompletableFuture<String> expired = new CompletableFuture<>();
    cache.listen(event -> {
      if (event instanceof CacheEvent.Expired<String, String>(String key)) {
        expired.complete(key);
      }
    });
    cache.put("early", "v", Duration.ofMillis(1));
    fixture.nowMs += 1000;
    assertThat(expired.join()).isEqualTo("early");
  }

  @Test
  void writersAreThrottledWhileAListenerIsBehind() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    cache.listen(_ -> released.join());
    cache.putAll(Map.of("a", "v", "b", "v", "c", "v"));
    Set<Thread> threads = recordWritingThreads();
    cache.put("k", "v");
    released.complete(null);
    assertThat(threads).hasSize(1).doesNotContain(Thread.currentThread());
    Await.until(
        "writes return to this thread",
        () -> {
          cache.put("k", "v");
          return threads.contains(Thread.currentThread());
        });
  }

  @Test
  void theCacheSurvivesACallersStackOverflow() {
    List<IntConsumer> calls =
        List.of(
            i -> cache.put("k", "v", HOUR), i -> cache.getAll(List.of("k")), i -> cache.get("k"));
    for (IntConsumer call : calls) {
      IntStream.range(0, 1000).forEach(call); // The stack probe must also work when compiled.
      var recursion = new FutureTask<>(() -> recurse(call, 0));
      Thread.ofPlatform().stackSize(256 << 10).start(recursion);
      assertThatThrownBy(recursion::get).hasCauseInstanceOf(StackOverflowError.class);
      cache.put("k", "after");
      assertThat(port.get("k")).isEqualTo("after");
    }
  }

  private static int recurse(IntConsumer call, int depth) {
    call.accept(depth);
    return depth < 0 ? 0 : recurse(call, depth + 1);
  }

  @Test
  void anErrorDuringACommandClosesTheCache() {
    Thread caller = Thread.currentThread();
    Error error = new OutOfMemoryError("injected");
    fixture.node.listen((database, change, key, value) -> {
      if (Thread.currentThread() == caller) {
        throw error;
      }
    });
    assertThatThrownBy(
            () -> {
              while (true) {
                cache.putAll(Map.of("a", "v", "b", "v"));
              }
            })
        .isSameAs(error);
    assertThatIllegalStateException()
        .isThrownBy(() -> cache.get("a"))
        .withMessageContaining("closed");
    assertThatThrownBy(fixture.node.stopped()::join).hasCause(error);
  }

  @ParameterizedTest
  @EnumSource(SyncPolicy.class)
  void writesOfInterruptedThreadsSurviveSnapshotsAndARestart(
      SyncPolicy policy, @TempDir Path directory) throws Exception {
    try (FileDisk disk = FileDisk.open(directory, "cache")) {
      var settings =
          CacheSettings.ofStrings()
              .withDatabases(2)
              .withDisk(disk, new Durability(true, policy, List.of()));
      try (var durable = new EmbeddedFixture(settings);
          Inside operator = durable.node.inside()) {
        startWriters(
                writer -> {
                  Thread.currentThread().interrupt();
                  for (int i = 0; i < 20; i++) {
                    durable.cache.put(writer + ":" + i, "v");
                    durable.cache.compute("all", old -> Optional.of(old.orElse("") + writer));
                    if (i == 10) {
                      operator.ask(Arguments.of("BGSAVE")).join();
                    }
                  }
                  assertThat(Thread.interrupted()).isTrue();
                })
            .join();
      }
      try (Cache<String, String> restarted = Cache.start(settings)) {
        assertThat(restarted.size()).isEqualTo(WRITERS * 20 + 1);
        assertThat(restarted.get("all").orElseThrow()).hasSize(WRITERS * 20);
      }
    }
  }

  private Set<Thread> recordWritingThreads() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    fixture.node.listen((database, change, key, value) -> threads.add(Thread.currentThread()));
    return threads;
  }

  private String nextMessage() {
    return port.getConnection().getMultiBulkReply().getLast();
  }

  private static CompletableFuture<Void> startWriters(IntConsumer work) {
    return CompletableFuture.allOf(
        IntStream.range(0, WRITERS)
            .mapToObj(
                i -> CompletableFuture.runAsync(() -> work.accept(i), Thread::startVirtualThread))
            .toArray(CompletableFuture<?>[]::new));
  }
}
