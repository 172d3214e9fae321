package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests loaders, bulk operations and TTLs of an embedded cache. */
final class CacheLoadTest {

  /** A client that sends inline commands. */
  private record Line(Socket socket, BufferedReader in) implements AutoCloseable {
    static Line to(InetSocketAddress address) throws IOException {
      Socket socket = new Socket(address.getAddress(), address.getPort());
      return new Line(
          socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
    }

    void send(String line) throws IOException {
      socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
    }

    String ask(String line) throws IOException {
      send(line);
      return in.readLine();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  @Test
  void aLoaderReplacesAnEntryThatTheCodecCannotDecode() throws IOException {
    var changed =
        new Codec<String>() {
          @Override
          public byte[] encode(String value) {
            return value.getBytes(UTF_8);
          }

          @Override
          public String decode(byte[] bytes) {
            return Integer.valueOf(new String(bytes, UTF_8)).toString();
          }
        };
    try (Cache<String, String> cache = Cache.start(CacheSettings.of(Codec.strings(), changed))) {
      cache.put("a", "old");
      cache.put("b", "old");
      assertThatThrownBy(() -> cache.get("a")).isInstanceOf(NumberFormatException.class);
      assertThat(cache.getOrLoad("a", _ -> "1")).isEqualTo("1");
      assertThat(cache.getOrRefresh("b", Duration.ofHours(1), Duration.ofHours(2), _ -> "2"))
          .isEqualTo("2");
      assertThat(cache.get("a")).contains("1");
    }
  }

  /** Each loader requests the next key, and the last loader requests the first key. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void loadsThatWaitForEachOtherFailAtOnce(int keys) throws Exception {
    try (Cache<Long, String> cache = circular();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CountDownLatch begun = new CountDownLatch(keys);
      List<Future<String>> answers = new ArrayList<>();
      for (long i = 0; i < keys; i++) {
        long mine = i;
        answers.add(
            threads.submit(() ->
                cache.getOrLoad(
                    mine,
                    _ -> {
                      begun.countDown();
                      Await.until("all loads have started", () -> begun.getCount() == 0);
                      return cache.getOrLoad((mine + 1) % keys, _ -> "late");
                    })));
      }
      for (Future<String> answer : answers) {
        assertThatThrownBy(answer::get)
            .cause()
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("deadlock while loading the key");
      }
      assertThat(cache.getOrLoad(0L, _ -> "sound")).isEqualTo("sound");
    }
  }

  @Test
  void aRefreshThatAsksForItsOwnKeyFailsAtOnce() throws Exception {
    try (Cache<Long, String> cache = circular()) {
      Duration second = Duration.ofSeconds(1);
      assertThatThrownBy(() ->
              cache.getOrRefresh(
                  1L, second, second.multipliedBy(9), key -> cache.getOrLoad(key, _ -> "x")))
          .hasMessageContaining("deadlock while loading the key '1'");
    }
  }

  /** The JVM must exit even if the application does not close its cache. */
  @Test
  void allCacheThreadsAreDaemonThreads() throws IOException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings().withPort(0))) {
      cache.put("k", "v");
      // Closing an earlier cache starts Netty's global thread, which exits after an idle second.
      Await.asserted(() ->
          assertThat(Thread.getAllStackTraces().keySet())
              .filteredOn(thread -> !before.contains(thread))
              .isNotEmpty()
              .allMatch(Thread::isDaemon));
    }
  }

  /** A loader may call the cache as long as the loads do not form a cycle. */
  @Test
  void aLoaderMayLoadOtherKeys() throws Exception {
    try (Cache<Long, String> cache = circular()) {
      assertThat(cache.getOrLoad(30L, key -> sum(cache, key))).isEqualTo("465");
      assertThat(cache.size()).isEqualTo(31);
    }
  }

  private static String sum(Cache<Long, String> cache, long key) {
    return key == 0
        ? "0"
        : "" + (key + Integer.parseInt(cache.getOrLoad(key - 1, next -> sum(cache, next))));
  }

  private static Cache<Long, String> circular() throws IOException {
    return Cache.start(CacheSettings.of(Codec.integers(), Codec.strings()));
  }

  @Test
  void getOrLoadWaitsForARemoteClientThatHoldsTheLease() throws Exception {
    try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings().withPort(0));
        Line client = Line.to(cache.address().orElseThrow());
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      client.ask("GETLEASE k 60000");
      for (int i = 0; i < 4; i++) {
        client.in().readLine();
      }
      String token = client.in().readLine();
      Future<String> answer =
          threads.submit(() ->
              cache.getOrLoad(
                  "k",
                  key -> {
                    throw new IllegalStateException("another loads it");
                  }));
      Await.until("the load blocks", () -> hasBlockedClient(client));
      assertThat(client.ask("SETLEASE k " + token + " theirs")).isEqualTo(":1");
      assertThat(answer.get()).isEqualTo("theirs");
    }
  }

  @Test
  void removingAKeyDiscardsItsPendingLoad() throws Exception {
    try (Cache<String, String> cache = Cache.start(CacheSettings.ofStrings());
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CountDownLatch loading = new CountDownLatch(1);
      CountDownLatch removed = new CountDownLatch(1);
      AtomicInteger source = new AtomicInteger(1);
      Future<String> early =
          threads.submit(() ->
              cache.getOrLoad(
                  "k",
                  key -> {
                    int read = source.get();
                    loading.countDown();
                    Await.until("the key is removed", () -> removed.getCount() == 0);
                    return "v" + read;
                  }));
      loading.await();
      source.set(2);
      cache.remove("k");
      Future<String> late = threads.submit(() -> cache.getOrLoad("k", key -> "v" + source.get()));
      removed.countDown();
      assertThat(early.get()).isEqualTo("v1");
      assertThat(late.get()).isEqualTo("v2");
      assertThat(cache.get("k")).contains("v2");
    }
  }

  @Test
  void closingTheCacheFailsWaitingLoads() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Cache<String, String> cache = Cache.start(CacheSettings.ofStrings().withPort(0));
      Future<String> waiting;
      try (Line client = Line.to(cache.address().orElseThrow())) {
        client.ask("GETLEASE k 60000");
        waiting = threads.submit(() -> cache.getOrLoad("k", key -> "never"));
        Await.until("the load blocks", () -> hasBlockedClient(client));
      }
      cache.close();
      assertThatThrownBy(waiting::get)
          .isInstanceOf(ExecutionException.class)
          .hasCauseInstanceOf(IllegalStateException.class)
          .hasMessageContaining("the cache is closed");
      assertThatThrownBy(() -> cache.get("k")).isInstanceOf(IllegalStateException.class);
    }
  }

  private static boolean hasBlockedClient(Line client) throws IOException {
    boolean waits = false;
    client.send("INFO clients");
    client.send("PING end");
    String line = client.in().readLine();
    while (!line.equals("end")) {
      waits |= line.equals("blocked_clients:1");
      line = client.in().readLine();
    }
    return waits;
  }

  @Test
  void aStaleValueIsServedWhileASingleRefreshRuns(@TempDir Path directory) throws Exception {
    Durability always = new Durability(true, SyncPolicy.ALWAYS, List.of());
    Duration life = Duration.ofMinutes(1);
    Duration fresh = Duration.ofMillis(300);
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        Cache<String, String> cache =
            Cache.start(CacheSettings.ofStrings().withDisk(disk, always))) {
      assertThat(cache.getOrRefresh("k", fresh, life, key -> "v")).isEqualTo("v");
      assertThat(
              cache.getOrRefresh(
                  "k",
                  fresh,
                  life,
                  key -> {
                    throw new IllegalStateException("it is there, though stale on a slow disk");
                  }))
          .isEqualTo("v");
    }
    // The time at which a value becomes stale is also persisted.
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        Cache<String, String> cache =
            Cache.start(CacheSettings.ofStrings().withDisk(disk, always))) {
      AtomicInteger loads = new AtomicInteger();
      CountDownLatch go = new CountDownLatch(1);
      CountDownLatch stored = new CountDownLatch(1);
      cache.listen(event -> stored.countDown());
      Callable<String> read =
          () ->
              cache.getOrRefresh(
                  "k",
                  life,
                  life.plusSeconds(1),
                  key -> {
                    loads.incrementAndGet();
                    Await.until("the test releases this thread", () -> go.getCount() == 0);
                    return "w";
                  });
      Await.until(
          "the refresh starts",
          () -> {
            assertThat(read.call()).isEqualTo("v");
            return loads.get() > 0;
          });
      for (int i = 0; i < 100; i++) {
        assertThat(read.call()).isEqualTo("v");
      }
      go.countDown();
      stored.await();
      assertThat(cache.getOrRefresh("k", fresh, life, key -> "x")).isEqualTo("w");
      assertThat(loads).hasValue(1);
    }
  }

  @Test
  void aLoadThatExceedsItsTimeoutIsNotStored() {
    var settings = CacheSettings.ofStrings().withLoading(Duration.ofSeconds(5));
    try (EmbeddedFixture fixture = new EmbeddedFixture(settings)) {
      long lateMs = fixture.nowMs + 6_000;
      String loaded =
          fixture.cache.getOrLoad(
              "k",
              _ -> {
                fixture.nowMs = lateMs;
                return "late";
              });
      assertThat(loaded).isEqualTo("late");
      assertThat(fixture.cache.get("k")).isEmpty();
    }
  }

  @Test
  void buffersAreComparedByTheirRemainingBytesAndAreNotConsumed() throws IOException {
    try (var cache = Cache.start(CacheSettings.of(Codec.buffers(), Codec.buffers()))) {
      ByteBuffer slice = ByteBuffer.wrap(new byte[] {1, 2, 3}, 1, 2);
      ByteBuffer equal = ByteBuffer.wrap(new byte[] {2, 3});
      cache.put(slice, slice);
      assertThat(cache.get(equal)).contains(equal);
      assertThat(slice.remaining()).isEqualTo(2);
    }
  }

  @Test
  void bulkOperationsReadAndWriteSeveralKeys() throws IOException {
    CacheSettings<Long, String> settings = CacheSettings.of(Codec.integers(), Codec.strings());
    try (Cache<Long, String> cache = Cache.start(settings)) {
      assertThat(cache.getAll(List.of())).isEmpty();
      cache.putAll(Map.of());
      cache.putAll(Map.of(1L, "one", 2L, "two"));
      cache.putAll(Map.of(3L, "three"), Duration.ofHours(1));
      assertThat(cache.getAll(List.of(3L, 4L, 1L)))
          .containsExactly(Map.entry(3L, "three"), Map.entry(1L, "one"));
      assertThat(cache.timeToLive(1L)).isEmpty();
      assertThat(cache.timeToLive(3L).orElseThrow())
          .isBetween(Duration.ofMinutes(50), Duration.ofMinutes(60));
    }
  }

  @Test
  void writesAndLoadsApplyAndValidateTtls() throws IOException {
    try (Cache<String, Long> cache =
        Cache.start(CacheSettings.of(Codec.strings(), Codec.integers()))) {
      assertThat(cache.putIfAbsent("n", 1L)).isTrue();
      assertThat(cache.putIfAbsent("n", 2L, Duration.ofHours(9))).isFalse();
      assertThat(cache.expire("n", Duration.ofMinutes(1))).isTrue();
      assertThat(cache.timeToLive("n")).isPresent();
      assertThat(cache.compute("n", Duration.ofHours(1), old -> old.map(n -> n + 1))).contains(2L);
      assertThat(cache.timeToLive("n").orElseThrow()).isGreaterThan(Duration.ofMinutes(2));
      assertThat(cache.expire("m", Duration.ofMinutes(1))).isFalse();
      assertThat(cache.contains("m")).isFalse();
      assertThat(cache.putIfAbsent("m", 2L, Duration.ofHours(9))).isTrue();
      assertThat(cache.contains("m")).isTrue();
      assertThatThrownBy(() -> cache.put("m", 1L, Duration.ZERO))
          .isInstanceOf(IllegalArgumentException.class);
      assertThat(cache.getOrLoad("l", Duration.ofMinutes(1), key -> 7L)).isEqualTo(7);
      assertThat(cache.timeToLive("l")).isPresent();
      assertThat(cache.compute("l", old -> Optional.empty())).isEmpty();
    }
  }
}
