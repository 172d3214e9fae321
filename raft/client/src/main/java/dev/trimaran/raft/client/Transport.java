package dev.trimaran.raft.client;

import dev.trimaran.base.connection.Replaceable;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.StatusRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A connection that a {@link MonitoredConnection} can replace. */
interface Transport extends NodeConnection, Replaceable<Transport> {
  /** Neither the timer nor a network thread may wait for gRPC to close. */
  @Override
  default void discard() {
    Thread.ofVirtual().name("trimaran-kv-close").start(this::close);
  }

  /**
   * Calls gRPC's health check, because servers limit the rate of HTTP/2 pings. The check needs no
   * login, and an error is a response too. Any message without fields can stand for its messages.
   */
  @Override
  default void ping() {
    var status = MaintenanceGrpc.getStatusMethod();
    var check =
        status.toBuilder(status.getRequestMarshaller(), status.getRequestMarshaller())
            .setFullMethodName("grpc.health.v1.Health/Check")
            .build();
    send(
        new Method<>(check, true),
        StatusRequest.getDefaultInstance(),
        Tokens.NONE,
        TimeUnit.SECONDS.toNanos(10),
        new CompletableFuture<>());
  }
}
