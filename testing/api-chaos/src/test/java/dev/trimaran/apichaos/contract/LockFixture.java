package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Provides clients and threads that are closed after each test, and access to a lock's keys. */
abstract class LockFixture {
  static final Duration WAIT = Await.TIMEOUT;

  final String name = Backend.unique();
  final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private @Nullable KvClient raw;
  private Backend backend = Backend.TRIMARAN;

  /**
   * Returns a client whose session TTL exceeds every wait, so an expiry cannot make a test pass.
   */
  Trimaran client(Backend servers) {
    return client(servers, "trimaran/");
  }

  Trimaran client(Backend servers, String namespace, String... sharedLocks) {
    backend = servers;
    return closing(
        Trimaran.builder()
            .etcd(servers.etcdEndpoint())
            .namespace(namespace)
            .sharedLocks(sharedLocks)
            .timeout(Backend.TIMEOUT)
            .sessionTtl(Duration.ofMinutes(5))
            .build());
  }

  Trimaran client() {
    return client(Backend.TRIMARAN);
  }

  <T extends AutoCloseable> T closing(T resource) {
    opened.add(resource);
    return resource;
  }

  KvClient raw() {
    if (raw == null) {
      raw =
          closing(
              KvClient.connect(
                  KvClientConfig.of(List.of(backend.etcdEndpoint())).withTimeout(WAIT)));
    }
    return raw;
  }

  List<KeyValue> keys() {
    return raw()
        .range(
            RangeRequest.newBuilder()
                .setKey(KvClient.bytes(name + "/"))
                .setRangeEnd(KvClient.bytes(name + "0"))
                .build())
        .join()
        .getKvsList();
  }

  void awaitKeys(int count) {
    Await.until("the queue has " + count + " keys", () -> keys().size() == count);
  }

  void delete(String key) {
    raw().delete(DeleteRangeRequest.newBuilder().setKey(KvClient.bytes(key)).build()).join();
  }

  void revokeLeaseOf(LockHandle handle) {
    long lease = raw().get(handle.key()).join().getKvs(0).getLease();
    raw().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()).join();
  }

  static void awaitLoss(LockHandle handle) {
    var isLost = new AtomicBoolean();
    handle.onLost(() -> isLost.set(true));
    Await.until("the loss is reported", isLost::get);
    assertThat(handle.isHeld()).isFalse();
  }

  static <T> T result(Future<T> future) throws Exception {
    return future.get(WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  static void assertFails(String code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(TrimaranException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @AfterEach
  void closeAll() throws Exception {
    threads.shutdownNow();
    for (AutoCloseable resource : opened.reversed()) {
      resource.close();
    }
  }
}
