package dev.trimaran.benchmarks.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Queries the status of one node. */
final class StatusClient implements AutoCloseable {

  private static final long TIMEOUT_SECONDS = 2;

  private final ManagedChannel channel;

  StatusClient(String endpoint, @Nullable Tls tls) {
    ChannelCredentials credentials =
        tls == null
            ? InsecureChannelCredentials.create()
            : TlsChannelCredentials.newBuilder()
                .keyManager(tls.keyManager())
                .trustManager(tls.trustManager())
                .build();
    channel = NettyChannelBuilder.forTarget(endpoint, credentials).directExecutor().build();
  }

  /** Returns the leader's ID, or 0 if the node does not respond or knows no leader. */
  long leader() {
    try {
      return fetchStatus().getLeader();
    } catch (StatusRuntimeException e) {
      return 0;
    }
  }

  /** Returns whether the node responds and reports itself as leader. */
  boolean isLeader() {
    try {
      StatusResponse status = fetchStatus();
      return status.getLeader() == status.getHeader().getMemberId();
    } catch (StatusRuntimeException e) {
      return false;
    }
  }

  /** Returns whether the node can serve a linearizable read. */
  boolean servesReads() {
    try {
      KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("?")).build());
      return true;
    } catch (StatusRuntimeException e) {
      channel.resetConnectBackoff();
      return false;
    }
  }

  private StatusResponse fetchStatus() {
    channel.resetConnectBackoff();
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
