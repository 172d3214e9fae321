package dev.trimaran.chaos.process.cluster;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.HashKVRequest;
import dev.trimaran.raft.client.etcd.HashKVResponse;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Queries the status of a single server directly, without failing over to another server. */
public final class NodeProbe implements AutoCloseable {

  private static final long STATUS_TIMEOUT_MILLIS = 500;
  private static final long READ_TIMEOUT_SECONDS = 2;
  private static final long HASH_TIMEOUT_SECONDS = 30;

  private final ManagedChannel channel;

  /** Creates a probe for the server at the given {@code host:port}. */
  public NodeProbe(String endpoint) {
    this(Connector.CLEAR_TEXT.grpc(endpoint));
  }

  /** Creates a probe that owns a new channel, see {@link Connector#grpc}. */
  public NodeProbe(NettyChannelBuilder builder) {
    this.channel = builder.directExecutor().disableRetry().build();
  }

  /** Returns the server's status, or empty if it does not respond within 500 ms. */
  public Optional<StatusResponse> status() {
    reconnectAtOnce();
    try {
      return Optional.of(
          MaintenanceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(STATUS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
              .status(StatusRequest.getDefaultInstance()));
    } catch (StatusRuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the hash of the server's data up to {@code revision}.
   *
   * @throws StatusRuntimeException if the server rejects the request or does not respond
   */
  public HashKVResponse hashKv(long revision) {
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(HASH_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
  }

  /** Returns whether the server can serve a linearizable read. */
  public boolean servesReads() {
    try {
      KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("?")).build());
      return true;
    } catch (StatusRuntimeException e) {
      channel.resetConnectBackoff();
      return false;
    }
  }

  MemberProbe members() {
    return new MemberProbe(() -> {
      reconnectAtOnce();
      return channel;
    });
  }

  /** Cancels the backoff after a failed connection, which would hide a restarted server. */
  private void reconnectAtOnce() {
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
