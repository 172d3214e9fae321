package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.apichaos.network.FaultProxy;
import dev.trimaran.client.Trimaran;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.KvSecurity;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults of the network between a client and its only address. */
@Tag("slow")
class ConnectionFaultsTest {
  /** Shorter than the time after which a transport closes a silent connection by itself. */
  private static final Duration TIMEOUT = Duration.ofSeconds(19);

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(400);

  @ParameterizedTest
  @EnumSource
  void readsAndWatchesFailOverFromASilentConnectionButWritesAreNotRetried(Backend backend)
      throws IOException {
    int port = URI.create(backend.etcdEndpoint()).getPort();
    String key = Backend.unique();
    try (var proxy = new FaultProxy(Set.of(port), Set.of());
        var client =
            KvClient.connectRequiringLeader(
                KvClientConfig.of(List.of(proxy.forward(port)))
                    .withTimeout(TIMEOUT)
                    .withAttemptTimeout(ATTEMPT_TIMEOUT),
                KvSecurity.none())) {
      client.get(key).join();
      proxy.silenceConnections();
      var write = client.put(key, "lost");
      var created = new CompletableFuture<WatchResponse>();
      client.watch(
          WatchCreateRequest.newBuilder().setKey(KvClient.bytes(key)).build(),
          new WatchListener() {
            @Override
            public void response(WatchResponse response) {
              created.complete(response);
            }

            @Override
            public void ended(KvException failure) {
              created.completeExceptionally(failure);
            }
          });
      client.get(key).join();
      assertThat(created.join().getCreated()).isTrue();
      client.put(key, "later").join();
      assertThat(client.get(key).join().getKvs(0).getVersion()).isOne();
      assertThat(write).isNotDone();
    }
  }

  @Test
  void theEventLogFailsOverFromASilentConnection() throws IOException {
    int port = URI.create("//" + Backend.cluster().eventStoreEndpoints().getFirst()).getPort();
    Read read = Read.stream(Backend.unique());
    try (var proxy = new FaultProxy(Set.of(port), Set.of());
        var log =
            RemoteEventLog.connect(
                RemoteConfig.of(proxy.forward(port))
                    .withTimeout(TIMEOUT)
                    .withAttemptTimeout(ATTEMPT_TIMEOUT))) {
      log.read(read);
      proxy.silenceConnections();
      assertThat(log.read(read).events()).isEmpty();
    }
  }

  @Test
  void aFailureBehindAProxyNamesTheSetting() throws IOException {
    String address = "127.0.0.1:" + FreePorts.pick();
    ProxySelector original = ProxySelector.getDefault();
    try (var proxy = new FaultProxy(Set.of(), Set.of());
        var client =
            Trimaran.builder()
                .etcd(address)
                .eventStore(address)
                .timeout(Duration.ofMillis(200))
                .build()) {
      var route = new Proxy(Proxy.Type.HTTP, new InetSocketAddress("127.0.0.1", proxy.port()));
      ProxySelector.setDefault(
          new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
              return List.of(address.equals(uri.getAuthority()) ? route : Proxy.NO_PROXY);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress via, IOException failure) {}
          });
      List<Runnable> calls =
          List.of(
              () -> client.lock("import").acquire(Duration.ofMillis(200)),
              () -> client.map("flags", String.class, String.class).put("open", "yes"),
              () -> client.events().read(Read.stream("order")));
      for (Runnable call : calls) {
        assertThatThrownBy(call::run)
            .hasMessageContainingAll("https.proxyHost", "http.nonProxyHosts", ":" + proxy.port())
            .hasMessageNotContaining("Pipeline");
      }
    } finally {
      ProxySelector.setDefault(original);
    }
  }
}
