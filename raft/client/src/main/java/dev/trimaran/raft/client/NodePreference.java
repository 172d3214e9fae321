package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Moves a busy client to the node with the shortest path: the member in its own JVM, or else the
 * leader. The checks run in the background, and a wrong choice only costs a hop. This class is
 * thread-safe.
 */
final class NodePreference {
  /** A check costs requests too, so it follows only this many others. */
  private static final int CALLS_PER_CHECK = 32;

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Some releases of etcd show their status only to root, and log each denial. */
  private static final long DENIED_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private static final long MAX_LAG_REVISIONS = 100;

  private final Endpoints endpoints;
  private int calls;
  private long nextNanos = System.nanoTime();

  NodePreference(Endpoints endpoints) {
    this.endpoints = endpoints;
  }

  void succeeded(int endpoint, String token) {
    if (endpoints.isLocal(endpoint) || endpoints.size() == 1 || !isDue()) {
      return;
    }
    List<Integer> local = endpoints.active().stream().filter(endpoints::isLocal).toList();
    ask(
        endpoint,
        token,
        current -> {
          for (int other : !local.isEmpty() || isLeader(current) ? local : endpoints.active()) {
            ask(
                other,
                token,
                status -> {
                  long lag = current.getHeader().getRevision() - status.getHeader().getRevision();
                  if (local.isEmpty()
                      ? isLeader(status) && status.getLeader() == current.getLeader()
                      : status.getLeader() == current.getLeader()
                          && !status.getIsLearner()
                          && lag < MAX_LAG_REVISIONS) {
                    endpoints.prefer(other);
                  }
                });
          }
        });
  }

  private synchronized boolean isDue() {
    if (++calls % CALLS_PER_CHECK != 0 || System.nanoTime() - nextNanos < 0) {
      return false;
    }
    postpone(INTERVAL_NANOS);
    return true;
  }

  private synchronized void postpone(long nanos) {
    nextNanos = System.nanoTime() + nanos;
  }

  private static boolean isLeader(StatusResponse status) {
    return status.getLeader() != 0 && status.getLeader() == status.getHeader().getMemberId();
  }

  private void ask(int endpoint, String token, Consumer<StatusResponse> next) {
    var reply = new CompletableFuture<StatusResponse>();
    var _ =
        reply.whenComplete((status, thrown) -> {
          if (thrown == null) {
            next.accept(status);
          } else if (thrown instanceof KvException failure
              && failure.code() == Status.Code.PERMISSION_DENIED) {
            postpone(DENIED_INTERVAL_NANOS);
          }
        });
    var method = new NodeConnection.Method<>(MaintenanceGrpc.getStatusMethod(), true);
    endpoints
        .node(endpoint)
        .send(method, StatusRequest.getDefaultInstance(), token, INTERVAL_NANOS, reply);
  }
}
