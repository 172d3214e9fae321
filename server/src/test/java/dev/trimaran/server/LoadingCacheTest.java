package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stores of a starting server do not wait for its cache. */
@Tag("slow")
class LoadingCacheTest {

  @TempDir private Path directory = Path.of("");

  private final List<Integer> ports = FreePorts.pick(3);
  private final int store = ports.get(0);
  private final int events = ports.get(1);
  private final int cache = ports.get(2);
  private final CompletableFuture<Void> mayLoad = new CompletableFuture<>();

  private ServerConfig config() {
    return InProcessCluster.single(
        directory,
        "--roles=kv,events,cache",
        "--listen-client=127.0.0.1:" + store,
        "--events-listen=127.0.0.1:" + events,
        "--cache-listen=127.0.0.1:" + cache);
  }

  /** Makes the cache wait for {@link #mayLoad} when it looks for its files. */
  private Disk gated(Disk disk) {
    InvocationHandler gate =
        (proxy, method, arguments) -> {
          if (method.getName().equals("list")) {
            mayLoad.join();
          }
          return method.invoke(disk, arguments);
        };
    return disk.place().endsWith("cache")
        ? (Disk)
            Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, gate)
        : disk;
  }

  private static String get(int port, String path) {
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Test
  void bothStoresServeWhileTheCacheLoadsButTheNodeIsNotReady() throws Exception {
    var instruments = new Instruments(null, LinkFaults.NONE, this::gated, UnaryOperator.identity());
    var start = new FutureTask<>(() -> RunningRoles.start(config(), instruments));
    Thread.ofPlatform().start(start);
    try {
      Await.until(
          "both stores serve reads", () -> get(store, "/readyz?exclude=cache").contains(" 200 "));
      Await.until("the event port is ready", () -> get(events, "/health/ready").contains(" 204 "));
      assertThat(get(store, "/readyz")).contains(" 503 ", "the cache is loading its data");
      assertThat(get(events, "/readyz")).contains(" 503 ", "the cache is loading its data");
      assertThat(get(store, "/metrics"))
          .contains("etcd_server_has_leader")
          .doesNotContain("trimaran_cache_keys");
      assertThat(start).isNotDone();

      mayLoad.complete(null);
      start.get();
      assertThat(get(store, "/readyz")).contains(" 200 ");
      assertThat(get(store, "/metrics")).contains("trimaran_cache_keys");
      for (String role : List.of("kv", "events", "cache")) {
        assertThat(get(store, "/metrics"))
            .contains("trimaran_event_loop_max_delay_seconds{role=\"" + role + "\"}");
      }
    } finally {
      mayLoad.complete(null);
      start.get().close();
    }
  }

  @Test
  void aRoleThatCannotStartReleasesThePortsAndFilesOfTheOtherRoles() throws IOException {
    for (int taken : List.of(cache, store)) {
      try (var _ = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(() -> InProcessCluster.launch(config()))
            .isInstanceOf(IOException.class)
            .hasMessageContainingAll("cannot listen", ":" + taken);
      }
      InProcessCluster.startReady(config()).close();
    }
  }
}
