package dev.trimaran.raft.kv.api.auth;

import dev.trimaran.raft.kv.api.call.ServiceContext;
import java.util.concurrent.CompletableFuture;

/**
 * Records whether this node has caught up with its cluster since it started. Until then, it has the
 * users of its last snapshot, or none at all if it is new or has discarded damaged files. Its own
 * log cannot settle the question, because the commit index is not stored.
 *
 * <p>The barrier is a read index (dissertation, section 6.4) rather than a write, so a node whose
 * disk is full can pass it.
 */
final class StartupBarrier {

  static final String PENDING =
      "this node has not caught up with its cluster since it started, so its users and permissions"
          + " may be outdated";

  private final ServiceContext services;
  private final CompletableFuture<Void> passed = new CompletableFuture<>();
  private volatile CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

  StartupBarrier(ServiceContext services) {
    this.services = services;
  }

  boolean isPassed() {
    return passed.isDone();
  }

  CompletableFuture<Void> passed() {
    return passed;
  }

  /** Catches up with the cluster, which passes the barrier. Fails after the request timeout. */
  CompletableFuture<?> catchUp() {
    return services.authorizer().catchUp().thenRun(() -> passed.complete(null));
  }

  /** Tries to pass the barrier without waiting for a client's call. Does not block. */
  void tryToPass() {
    if (!isPassed() && attempt.isDone() && services.node().view().leader() != null) {
      attempt = catchUp();
    }
  }
}
