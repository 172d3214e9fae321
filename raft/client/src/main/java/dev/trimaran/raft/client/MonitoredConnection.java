package dev.trimaran.raft.client;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.connection.ConnectionMonitor;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/**
 * Moves to a new connection when a {@link ConnectionMonitor} finds the current one silent. Watches
 * resume there. Idempotent calls are sent there too, and the first reply counts. A write may have
 * been executed, so it only keeps waiting on the old connection.
 */
final class MonitoredConnection implements NodeConnection {
  /** Ends the stream of a watch whose node is reachable over a new connection. */
  static final KvException REPLACED =
      new KvException(
          KvException.Kind.NO_ANSWER,
          Status.UNAVAILABLE.withDescription("the connection was replaced"),
          true);

  private final ConnectionMonitor<Transport> monitor;

  MonitoredConnection(Transport first, KvClientConfig config) {
    monitor =
        new ConnectionMonitor<>(
            first,
            config.timeout(),
            config.attemptTimeout(),
            (tick, nanos) -> UnaryCall.after(nanos).execute(tick));
  }

  @Override
  public <Q, R> void send(
      Method<Q, R> method, Q request, String token, long timeoutNanos, CompletableFuture<R> reply) {
    long startNanos = System.nanoTime();
    var use =
        monitor.use(
            false,
            old -> {
              if (method.idempotent() && !reply.isDone()) {
                send(
                    method, request, token, timeoutNanos - (System.nanoTime() - startNanos), reply);
              }
            });
    use.setRequestBytes(((MessageLite) request).getSerializedSize());
    var _ = reply.whenComplete((response, failure) -> use.end());
    use.connection().send(method, request, token, timeoutNanos, reply);
  }

  @Override
  public Runnable watch(WatchCreateRequest request, String token, WatchListener listener) {
    var use = monitor.use(true, old -> listener.ended(REPLACED));
    // Both transports also report a cancellation as the end of the stream.
    var tracking =
        new WatchListener() {
          @Override
          public void response(WatchResponse response) {
            listener.response(response);
          }

          @Override
          public void ended(KvException failure) {
            use.end();
            listener.ended(failure);
          }
        };
    return use.connection().watch(request, token, tracking);
  }

  @Override
  public void idle() {
    monitor.current().idle();
  }

  @Override
  public void close() {
    monitor.close();
  }
}
