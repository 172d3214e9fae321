package dev.trimaran.cli;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only one of three nodes is running, so it responds but has no quorum. */
@Tag("slow")
class LostMajorityTest {

  private static final Status TIMED_OUT =
      Status.UNAVAILABLE.withDescription("etcdserver: request timed out");

  private Server node;

  private static final class Kv extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> responses) {
      responses.onError(TIMED_OUT.asRuntimeException());
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> responses) {
      responses.onError(TIMED_OUT.asRuntimeException());
    }
  }

  private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> responses) {
      responses.onNext(StatusResponse.newBuilder().addErrors("etcdserver: no leader").build());
      responses.onCompleted();
    }
  }

  @BeforeEach
  void start() throws IOException {
    node =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()))
            .addService(new Kv())
            .addService(new Maintenance())
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    node.shutdownNow();
  }

  private static String closedPort() {
    return "127.0.0.1:" + FreePorts.pick();
  }

  private void assertFails(int exit, String message, int timeoutSeconds, String line) {
    String endpoints = "127.0.0.1:" + node.getPort() + "," + closedPort() + "," + closedPort();
    Invocation.of(line + " --timeout " + timeoutSeconds + " --endpoints " + endpoints)
        .assertFails(exit, message);
  }

  @Test
  void aReadReportsThatThereIsNoLeader() {
    assertFails(
        1,
        "the cluster is currently unavailable: 1 of 3 nodes can be reached, and none of them knows a leader",
        3,
        "kv get k");
  }

  @Test
  void aWriteReportsNoLeaderAndAnUnknownOutcome() {
    // The outcome is unknown only if the write reaches the node before the timeout expires.
    assertFails(
        5,
        "may or may not have happened: 1 of 3 nodes can be reached, and none of them knows a leader",
        30,
        "kv put k v");
  }
}
