package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node of three runs: it answers, but decides nothing. */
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
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new Kv())
            .addService(new Maintenance())
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    node.shutdownNow();
  }

  private static String closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }

  private void assertFails(int exit, String message, int timeoutSeconds, String... words)
      throws IOException {
    String endpoints = "127.0.0.1:" + node.getPort() + "," + closedPort() + "," + closedPort();
    String[] line = new String[words.length + 4];
    System.arraycopy(words, 0, line, 0, words.length);
    System.arraycopy(
        new String[] {"--timeout", Integer.toString(timeoutSeconds), "--endpoints", endpoints},
        0,
        line,
        words.length,
        4);
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
    PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    Console console = new Console(InputStream.nullInputStream(), out, errors, false);
    assertThat(new Cli(console).run(line)).isEqualTo(exit);
    assertThat(err.toString(StandardCharsets.UTF_8)).contains(message);
  }

  @Test
  void aReadSaysThatTheNodeKnowsNoLeader() throws IOException {
    assertFails(
        1,
        "the cluster is currently unavailable: 1 of 3 nodes can be reached, and none of them knows a leader",
        1,
        "kv",
        "get",
        "k");
  }

  @Test
  void aWriteSaysSoTooAndThatItMayHaveHappened() throws IOException {
    // The outcome is unknown only if the write reaches the node before the timeout expires.
    assertFails(
        5,
        "may or may not have happened: 1 of 3 nodes can be reached, and none of them knows a leader",
        30,
        "kv",
        "put",
        "k",
        "v");
  }
}
