package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;

/**
 * Carries a method and its message to one node. Deadlines, retries, logins and the choice of a node
 * lie above this interface, and nothing above it knows how a message travels. It is thread-safe.
 */
interface NodeConnection {
  /**
   * A method of the protocol.
   *
   * @param idempotent whether the method may be retried when its outcome is unknown
   */
  record Method<Q, R>(MethodDescriptor<Q, R> descriptor, boolean idempotent) {}

  /**
   * Makes one attempt, which sends a write at most once, and completes {@code reply} with the
   * response or a {@link KvException}.
   */
  <Q, R> void send(
      Method<Q, R> method, Q request, String token, long timeoutNanos, CompletableFuture<R> reply);

  /** Opens one stream of a watch, and returns the action that cancels it. */
  Runnable watch(WatchCreateRequest request, String token, WatchListener listener);

  /** Releases the connection once its calls have ended. A later call connects again. */
  void idle();

  /** Fails all calls, and waits briefly for the connection to close. */
  void close();
}
