package dev.trimaran.raft.kv.api.quota;

import com.google.protobuf.MessageLite;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.machine.KvCommand;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a compaction finishes freeing memory even when the store is idle. The store frees a
 * limited amount of memory each time it applies a batch of log entries, so it makes no progress
 * without writes. A node therefore proposes no-op commands until its own compaction has finished.
 * The leader's would not be enough, because a follower may apply several of them as one batch.
 */
public final class PhysicalCompaction {

  /**
   * The maximum number of consecutive no-op commands. The limit keeps them from delaying client
   * requests.
   */
  private static final int MAX_NO_OPS = 100;

  private static final long POLL_MS = 20;
  private static final byte[] NO_OP =
      KvCommand.leaseCheckpoint(LeaseCheckpointRequest.getDefaultInstance());

  private final ServiceContext services;
  private final AtomicBoolean proposing = new AtomicBoolean();

  public PhysicalCompaction(ServiceContext services) {
    this.services = services;
  }

  /**
   * Starts proposing no-op commands if there is a leader and a compaction is unfinished. Called
   * several times per second.
   */
  public void tick() {
    boolean hasLeader = services.node().view().leader() != null;
    if (hasLeader && !services.reader().isCompacted() && proposing.compareAndSet(false, true)) {
      proposeNoOps(MAX_NO_OPS);
    }
  }

  private void proposeNoOps(int remaining) {
    if (remaining == 0 || services.reader().isCompacted()) {
      proposing.set(false);
      return;
    }
    services
        .node()
        .propose(NO_OP)
        .whenComplete((result, failure) -> proposeNoOps(failure == null ? remaining - 1 : 0));
  }

  /**
   * Returns an observer that delays the reply until this node has freed all compacted versions or
   * the request timeout has elapsed.
   */
  public <R extends MessageLite> StreamObserver<R> delayUntilFreed(StreamObserver<R> client) {
    long deadline = System.nanoTime() + services.limits().requestTimeout().toNanos();
    return new StreamObserver<>() {
      private @Nullable R pendingResponse;

      @Override
      public void onNext(R response) {
        pendingResponse = response;
      }

      @Override
      public void onError(Throwable failure) {
        client.onError(failure);
      }

      @Override
      public void onCompleted() {
        if (!services.reader().isCompacted() && System.nanoTime() - deadline < 0) {
          Executor delayed = CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS);
          delayed.execute(this::onCompleted);
          return;
        }
        client.onNext(Objects.requireNonNull(pendingResponse));
        client.onCompleted();
      }
    };
  }
}
