package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Change;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.apichaos.history.HistoryWriter;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.history.Request;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.linearizability.Call.Outcome;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the key-value store without the API under test, while no fault is in effect. */
final class StoreObserver implements AutoCloseable {

  /** Many times longer than a client needs to find and delete a key that it has abandoned. */
  private static final Duration AUDIT_TIMEOUT = Duration.ofSeconds(30);

  private final ClusterUnderTest cluster;
  private final KvClient client;

  StoreObserver(ClusterUnderTest cluster) {
    this.cluster = cluster;
    this.client =
        KvClient.connect(
            KvClientConfig.of(cluster.endpoints()).withTimeout(cluster.spec().timeout()));
  }

  /**
   * Waits for the deletion of each key that the shared lock has now. This must precede the next
   * fault, which could end the session of a leaked key and hide the leak.
   *
   * @return whether all keys were deleted
   */
  boolean audit(HistoryWriter history) throws InterruptedException {
    var queue =
        RangeRequest.newBuilder()
            .setKey(KvClient.bytes(Fixture.SHARED_LOCK + "/"))
            .setRangeEnd(KvClient.bytes(Fixture.SHARED_LOCK + "0"));
    for (var entry : join(client.range(queue.build())).getKvsList()) {
      String key = entry.getKey().toStringUtf8();
      Operation audit = history.invoke(new Request(Action.AUDIT, key, entry.getCreateRevision()));
      cluster.await(
          "the audit of " + key + " ends",
          () -> !exists(audit) || System.nanoTime() - audit.invoked() > AUDIT_TIMEOUT.toNanos());
      if (history.complete(audit, Outcome.OK, exists(audit) ? 1 : 0).result() != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean exists(Operation audit) {
    return join(client.get(audit.key())).getKvsList().stream()
        .anyMatch(entry -> entry.getCreateRevision() == audit.value());
  }

  /** Writes {@link Fixture#END}, and returns all changes up to that write. */
  List<Change> finish() throws InterruptedException {
    String end = Fixture.mapPrefix(Fixture.REGISTERS) + Fixture.END;
    // The checker stops at the first such write, so repeating it is harmless.
    cluster.await(
        "the last write succeeds",
        () -> client.put(end, "1").handle((response, failure) -> failure == null).join());
    var complete = new CompletableFuture<List<Change>>();
    var everything =
        WatchCreateRequest.newBuilder()
            .setKey(KvClient.bytes("\0"))
            .setRangeEnd(KvClient.bytes("\0"))
            .setStartRevision(1);
    var watch =
        client.watch(
            everything.build(),
            new WatchListener() {
              private final List<Change> changes = new ArrayList<>();

              @Override
              public void response(WatchResponse response) {
                for (var event : response.getEventsList()) {
                  var entry = event.getKv();
                  changes.add(
                      new Change(
                          entry.getModRevision(),
                          entry.getKey().toStringUtf8(),
                          entry.getValue().toStringUtf8(),
                          entry.getCreateRevision()));
                  if (changes.getLast().key().equals(end)) {
                    complete.complete(List.copyOf(changes));
                  }
                }
              }

              @Override
              public void ended(KvException reason) {
                complete.completeExceptionally(reason);
              }
            });
    try (watch) {
      cluster.await("the store's history is read", complete::isDone);
      return join(complete);
    }
  }

  private static <T> T join(CompletableFuture<T> call) {
    try {
      return KvClient.join(call);
    } catch (KvException e) {
      throw new UnavailableException("cannot read the key-value store: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
