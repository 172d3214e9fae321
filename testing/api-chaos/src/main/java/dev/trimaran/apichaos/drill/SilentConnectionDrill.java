package dev.trimaran.apichaos.drill;

import dev.trimaran.apichaos.network.FaultProxy;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The connections to a client's only address stay open, but carry nothing. New connections work.
 */
final class SilentConnectionDrill {
  /** Virtual threads would queue behind the threads of {@link CrowdDrill}. */
  private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

  private SilentConnectionDrill() {}

  static String run(Stage stage) throws IOException, InterruptedException {
    int port = URI.create("//" + stage.cluster.endpoints().getFirst()).getPort();
    try (var proxy = new FaultProxy(Set.of(port), Set.of());
        Trimaran client = Trimaran.builder().etcd(proxy.forward(port)).timeout(Stage.WAIT).build();
        Trimaran other = stage.client().build();
        KvClient observer = KvClient.connect(stage.cluster.endpoints()).withTimeout(Stage.WAIT)) {
      var flags = client.map("flags", String.class, String.class);
      var watch = new CompletableFuture<String>();
      flags.watch(change -> watch.complete(change.key())).awaitReady(Stage.WAIT);
      LockHandle awaited = other.lock("export").acquire(Stage.WAIT);
      var waiter =
          CompletableFuture.runAsync(
              () -> client.lock("export").acquire(Stage.WAIT).close(), THREADS);
      LockHandle held = client.lock("import").acquire(Stage.WAIT);
      long lease = KvClient.join(observer.get(held.key())).getKvs(0).getLease();

      proxy.silenceConnections();
      if (stage.hasBug) {
        proxy.partition(); // The bug: the client gets no new connection.
      }
      long start = System.nanoTime();
      var calls =
          CompletableFuture.allOf(
              watch, waiter, CompletableFuture.runAsync(() -> flags.get("open"), THREADS));
      other.map("flags", String.class, String.class).put("open", "yes");
      awaited.close();
      var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
      var lastTtl = new AtomicLong(Long.MAX_VALUE);
      stage.cluster.await(
          "the session is renewed or lost",
          () -> {
            long ttl = KvClient.join(observer.leaseTimeToLive(request)).getTTL();
            long previous = lastTtl.getAndSet(ttl);
            return ttl > previous || !held.isHeld();
          });
      stage.cluster.await(
          "the read, the watch and the waiter continue", () -> calls.isDone() || !held.isHeld());
      stage.check(held.isHeld(), "a silent connection has cost the client its lock");
      stage.check(!calls.isCompletedExceptionally(), "a read or a waiter has failed");
      proxy.heal();
      return "the session was %s after %s ms"
          .formatted(
              held.isHeld() ? "renewed" : "lost",
              Duration.ofNanos(System.nanoTime() - start).toMillis());
    }
  }
}
