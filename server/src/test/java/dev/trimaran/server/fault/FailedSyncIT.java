package dev.trimaran.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a failed fsync, a server acknowledges no more writes and exits. */
class FailedSyncIT {

  @TempDir static Path directory;

  private static final Duration END_LIMIT = Await.TIMEOUT;
  private static final int FAULT = 1;

  @BeforeAll
  static void onLinux() {
    require(System.getProperty("os.name", "").equals("Linux"), "seccomp needs Linux");
  }

  /**
   * Skips the test with a printed reason when the fault cannot be armed. In CI it fails instead.
   */
  private static void require(boolean armed, String reason) {
    if (!armed && System.getenv("CI") == null) {
      String skipped = "Failing fsyncs were not tested: " + reason;
      System.out.println(skipped);
      abort(skipped);
    }
    assertThat(armed).as("the fault is armed (%s)", reason).isTrue();
  }

  private static Program program() {
    return TestProgram.trimaran(FailingSyncs.class.getName());
  }

  private static PutRequest put(String key) {
    ByteString bytes = ByteString.copyFromUtf8(key);
    return PutRequest.newBuilder().setKey(bytes).setValue(bytes).build();
  }

  private static <R> R ask(
      ClusterUnderTest cluster, int node, Function<KVGrpc.KVBlockingStub, R> question) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(cluster.endpoints().get(node)).usePlaintext().build();
    try {
      return question.apply(
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS));
    } finally {
      channel.shutdownNow();
    }
  }

  private static String awaitLine(ClusterUnderTest cluster, int node, String text) {
    ServerProcess server = cluster.servers().get(node);
    return Await.value(
        server.name() + " has logged " + text,
        () -> server.log().stream().filter(line -> line.contains(text)).findFirst());
  }

  private static void failSyncs(ClusterUnderTest cluster, int node) throws Exception {
    cluster.servers().get(node).writeLine("fail");
    String said = awaitLine(cluster, node, "syncs ");
    require(said.contains("syncs fail from now on"), said);
  }

  /** If the first node was the leader, the writes that it had accepted have an unknown outcome. */
  private static void putDuringElection(ClusterUnderTest cluster, String key) {
    for (int attempt = 0; attempt < 3; attempt++) {
      try {
        ask(cluster, 1, kv -> kv.put(put(key)));
        return;
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
      }
    }
    throw new AssertionError("no leader was found");
  }

  @Test
  void aSingleNodeExitsAfterAFailedFsyncWithoutAcknowledgingTheWrite() throws Exception {
    try (var cluster = TestProgram.startHealthy(program(), 1, directory)) {
      ask(cluster, 0, kv -> kv.put(put("before")));
      failSyncs(cluster, 0);
      assertThatThrownBy(() -> ask(cluster, 0, kv -> kv.put(put("after"))))
          .isInstanceOf(StatusRuntimeException.class);
      assertThat(cluster.servers().get(0).awaitExit(END_LIMIT)).isEqualTo(FAULT);
      assertThat(awaitLine(cluster, 0, "has failed with a fatal error"))
          .contains("ends this process");
    }
  }

  @Test
  void theClusterStaysAvailableAfterAFailedFsyncOnOneNode() throws Exception {
    try (var cluster = ClusterUnderTest.prepare(ClusterSpec.of(program(), 3), directory)) {
      cluster.launch(program(), 1);
      cluster.launch(TestProgram.trimaran(), 2, 3);
      cluster.awaitProbe(Port.CLIENT, "/health");
      ask(cluster, 0, kv -> kv.put(put("before")));
      failSyncs(cluster, 0);
      // This write reaches the first node's log regardless of which node is the leader.
      putDuringElection(cluster, "during");
      assertThat(cluster.servers().get(0).awaitExit(END_LIMIT)).isEqualTo(FAULT);
      ask(cluster, 2, kv -> kv.put(put("after")));
      for (String key : new String[] {"before", "during", "after"}) {
        var range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        assertThat(ask(cluster, 1, kv -> kv.range(range)).getCount()).as(key).isEqualTo(1);
      }
      assertThat(cluster.crashReport()).isEmpty();
    }
  }
}
