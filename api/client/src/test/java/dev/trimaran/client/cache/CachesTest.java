package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.resp.RespStream;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests retries against a server that replies as scripted. */
class CachesTest {
  private static final String HANG_UP = "hang up";

  private final ServerSocket server =
      new ServerSocket(FreePorts.pick(), 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final BlockingQueue<String> script = new LinkedBlockingQueue<>();
  private final Queue<Object> keys = new ConcurrentLinkedQueue<>();
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final ServiceConfig config =
      new ServiceConfig(
          List.of("127.0.0.1:" + server.getLocalPort()), Credentials.NONE, Await.TIMEOUT);
  private final Caches caches = new Caches(() -> config, "");
  private final DistributedCache<String, String> cache =
      caches.open("c", Codec.of(String.class), Codec.of(String.class), CacheOptions.defaults());

  CachesTest() throws IOException {
    var _ =
        threads.submit(() -> {
          while (true) {
            Socket socket = server.accept();
            sockets.add(socket);
            var _ = threads.submit(() -> serve(socket));
          }
        });
  }

  private Socket serve(Socket socket) throws IOException, InterruptedException {
    try (socket) {
      socket.setTcpNoDelay(true);
      var in = new RespStream(socket.getInputStream());
      while (true) {
        var words = in.read(1, 100).getFirst().elements();
        String reply = "+OK";
        if (!Set.of("HELLO", "RING", "PING", "CLIENT", "MULTI").contains(words.getFirst().text())) {
          if (words.size() > 1) {
            keys.add(words.get(1).text().substring("caches/c/".length()));
          }
          reply = script.take();
        }
        if (reply.equals(HANG_UP)) {
          return socket;
        }
        for (byte each : (reply + "\r\n").getBytes(UTF_8)) {
          socket.getOutputStream().write(each);
        }
      }
    } finally {
      sockets.remove(socket);
    }
  }

  @AfterEach
  void close() throws IOException {
    caches.close();
    Await.until("the client's connections are closed", sockets::isEmpty);
    threads.shutdownNow();
    server.close();
  }

  private DistributedCache<String, String> open(String name) {
    return caches.open(
        name, Codec.of(String.class), Codec.of(String.class), CacheOptions.defaults());
  }

  private static Region regionOf(DistributedCache<?, ?> view) {
    return ((TypedCache<?, ?>) view).region;
  }

  @Test
  void retainsOnlyALimitedNumberOfNamesWithoutAView() {
    List<WeakReference<Region>> regions = new ArrayList<>();
    for (int i = 0; i < 3 * Caches.MAX_RETAINED; i++) {
      regions.add(new WeakReference<>(regionOf(open("name-" + i))));
    }
    System.gc();
    assertThat(regions.stream().filter(region -> !region.refersTo(null)).count())
        .isBetween(Caches.MAX_RETAINED - 1L, (long) Caches.MAX_RETAINED);
  }

  /** A second region would take the invalidations from the first view's near cache. */
  @Test
  void viewsOfANameShareTheirRegionEvenIfItIsNotRetained() {
    List<Region> regions = new ArrayList<>();
    for (int i = 0; i < 3 * Caches.MAX_RETAINED; i++) {
      regions.add(regionOf(open("name-" + i)));
    }
    System.gc();
    for (int i = 0; i < regions.size(); i++) {
      assertThat(regionOf(open("name-" + i))).isSameAs(regions.get(i));
    }
  }

  @Test
  @Tag("slow")
  void skipsNodesThatRefuseOrNeverReply() throws IOException {
    try (var silent = new ServerSocket(FreePorts.pick(), 50, InetAddress.getLoopbackAddress())) {
      var all =
          config.withAddresses(
              List.of(
                  "127.0.0.1:" + FreePorts.pick(),
                  "127.0.0.1:" + silent.getLocalPort(),
                  config.addresses().getFirst()));
      script.add(":1");
      try (var client = new Caches(() -> all, "")) {
        Codec<String> text = Codec.of(String.class);
        assertThat(client.open("c", text, text, CacheOptions.defaults()).remove("a")).isTrue();
      }
    }
  }

  @Test
  void retriesAReadButNotAWriteAfterALostReply() {
    Collections.addAll(
        script, HANG_UP, "$1\r\nv", HANG_UP, "-ERR the write may or may not last", "+OK");
    assertThat(cache.get("a")).contains("v");
    assertThatThrownBy(() -> cache.put("b", "v")).isInstanceOf(OutcomeUnknown.class);
    assertThatThrownBy(() -> cache.put("c", "v")).isInstanceOf(OutcomeUnknown.class);
    assertThat(keys).containsExactly("a", "a", "b", "c");
  }

  @Test
  void repeatsOnlyTheRejectedWrites() {
    Collections.addAll(script, "-CLUSTERDOWN now", "+OK", "+OK", "+OK");
    cache.putAll(Map.of("a", "v", "b", "v"));
    assertThat(keys).hasSize(3).endsWith(keys.element());
  }

  @Test
  void replacesAStaleConnectionBeforeAWrite() throws IOException {
    Collections.addAll(script, "+OK", "+OK");
    cache.put("a", "v");
    for (Socket socket : List.copyOf(sockets)) {
      socket.shutdownOutput();
    }
    cache.put("b", "v");
    assertThat(keys).containsExactly("a", "b");
  }

  @Test
  void anInterruptFailsOnlyItsOwnCall() throws Exception {
    var first = new FutureTask<>(() -> cache.remove("a"));
    Thread driver = Thread.ofVirtual().start(first);
    Await.until("the first write", () -> keys.size() == 1);
    Future<Boolean> second = threads.submit(() -> cache.remove("b"));
    driver.interrupt();
    assertThatThrownBy(first::get).hasCauseInstanceOf(OutcomeUnknown.class);
    Collections.addAll(script, ":0", ":1");
    assertThat(second.get()).isTrue();
  }

  @Test
  void returnsALoadedValueWhenTheDiskOrTheMemoryIsFull() {
    Collections.addAll(
        script, "_", "-MISCONF full", "_", "_", "*3\r\n+miss\r\n_\r\n+7", "-OOM full", ":1", ":0");
    assertThat(cache.getOrLoad("a", key -> "v")).isEqualTo("v");
    assertThat(cache.getOrLoad("a", key -> "w")).isEqualTo("w");
    Await.until("the lease is released", script::isEmpty);
  }

  @Test
  void doesNotStoreALoadedValueWhoseMarkerIsGone() {
    Collections.addAll(script, "_", "*3\r\n+miss\r\n_\r\n+7", "+OK", "_", ":1", ":1");
    assertThat(cache.getOrLoad("a", key -> "v")).isEqualTo("v");
    Await.until("the lease is released", script::isEmpty);
    assertThat(cache.stats().puts()).isZero();
  }

  @Test
  void aMarkerHasTheHashSlotOfItsKey() {
    for (int i = 0; i < 300; i++) {
      var region = new Region(new Key(("caches/" + i + "/").getBytes(UTF_8)));
      for (String text : List.of("", "a", "{a}b", "a}", "{}")) {
        var key = new Key(text.getBytes(UTF_8));
        assertThat(HashSlots.of(region.name(region.markers.of(key))))
            .isEqualTo(HashSlots.of(region.name(key)));
      }
    }
  }

  @Test
  void closeFailsWaitingAndLaterCalls() {
    Future<?> waiting = threads.submit(() -> cache.get("a"));
    Await.until("the read", () -> keys.size() == 1);
    caches.close();
    assertThatThrownBy(waiting::get).hasMessageContaining("closed");
    assertThatThrownBy(() -> cache.put("a", "v")).isInstanceOf(Rejected.class);
    script.add(HANG_UP);
  }

  @Test
  void aPartlyAppliedWriteHasAnUnknownOutcome() {
    Collections.addAll(script, "+OK", "-OOM full");
    assertThatThrownBy(() -> cache.putAll(Map.of("a", "v", "b", "v")))
        .isInstanceOf(OutcomeUnknown.class);
  }

  @Test
  void aNearCacheWorksWithOlderRedisReleases() {
    Codec<String> text = Codec.of(String.class);
    var near =
        caches.open("c", text, text, CacheOptions.defaults().withNearCache(9, Duration.ofHours(1)));
    String push = ">2\r\n+invalidate\r\n*1\r\n+caches/c/a";
    Collections.addAll(script, "+QUEUED", "+QUEUED", "*2\r\n+old\r\n" + push + "\r\n:-1");
    assertThat(near.get("a")).contains("old");
    Collections.addAll(script, "-OOM full", "-OOM full", "-EXECABORT discarded", "+new");
    assertThat(near.get("a")).contains("new");
  }
}
