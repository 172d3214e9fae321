package dev.trimaran.server.kv;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.single;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmRequest.AlarmAction;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MemberListRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KvServerTest {

  @TempDir Path directory;

  private ServerConfig config(String... more) {
    return single(directory.resolve("n1"), more);
  }

  private static HttpResponse<String> get(KvServer node, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + node.clientPorts().getFirst() + path);
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  private static void publish(KvServer node) {
    join(node.publish());
  }

  @Test
  void servesProbesAsEtcdDoes() throws Exception {
    try (RunningRoles store = launch(config())) {
      KvServer node = kv(store);
      publish(node);
      assertThat(get(node, "/health").body()).isEqualTo("{\"health\":\"true\"}");
      assertThat(get(node, "/version").body())
          .isEqualTo("{\"etcdserver\":\"3.6.14\",\"etcdcluster\":\"3.6.0\",\"storage\":\"3.6.0\"}");
      assertThat(get(node, "/livez").statusCode()).isEqualTo(200);
      assertThat(get(node, "/readyz?verbose").body()).contains("[+]linearizable_read ok");
      assertThat(get(node, "/metrics").body())
          .contains("etcd_server_has_leader 1.0")
          .contains("trimaran_disk_full 0.0")
          .contains("etcd_server_is_leader 1.0")
          .contains("etcd_server_leader_changes_seen_total")
          .contains("etcd_disk_wal_fsync_duration_seconds_bucket")
          .contains("etcd_server_version{server_version=\"3.6.14\"} 1");
    }
  }

  private static void alarm(ManagedChannel channel, AlarmAction action, AlarmType type) {
    var request = AlarmRequest.newBuilder().setAction(action).setMemberID(1).setAlarm(type);
    var _ = MaintenanceGrpc.newBlockingStub(channel).alarm(request.build());
  }

  @Test
  void anUnlimitedQuotaIsCappedAtAThirdOfTheHeap() throws Exception {
    try (RunningRoles store = launch(config("--quota-bytes=-1"))) {
      long third = Runtime.getRuntime().maxMemory() / 3;
      assertThat(get(kv(store), "/metrics").body())
          .contains("etcd_server_quota_backend_bytes " + (double) third + "\n");
    }
  }

  @Test
  void aCallIsCountedInTheHistogramsOfEtcdsAlerts() throws Exception {
    try (RunningRoles store = launch(config())) {
      publish(kv(store));
      URI put = URI.create("http://127.0.0.1:" + kv(store).clientPorts().getFirst() + "/v3/kv/put");
      try (HttpClient client =
          HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
        var body = HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}");
        client.send(
            HttpRequest.newBuilder(put).POST(body).build(), HttpResponse.BodyHandlers.discarding());
      }
      assertThat(get(kv(store), "/metrics").body())
          .containsPattern("etcd_disk_backend_commit_duration_seconds_count [1-9]")
          .contains(
              "grpc_server_handling_seconds_count{grpc_method=\"Put\","
                  + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}");
    }
  }

  /** A failing probe would restart the nodes while an operator is freeing space. */
  @Test
  void probesIgnoreExcludedAlarms() throws Exception {
    try (RunningRoles store = launch(config())) {
      KvServer node = kv(store);
      publish(node);
      ManagedChannel channel = channel(node);
      alarm(channel, AlarmAction.ACTIVATE, AlarmType.NOSPACE);
      Map<String, Integer> full = new LinkedHashMap<>();
      full.put("/health", 503);
      full.put("/health?exclude=", 503);
      full.put("/health?exclude=CORRUPT", 503);
      full.put("/health?exclude=NOSPACE", 200);
      full.put("/health?exclude=CORRUPT&exclude=NOSPACE&serializable=true", 200);
      full.put("/livez", 200);
      full.put("/readyz", 200);
      for (Map.Entry<String, Integer> probe : full.entrySet()) {
        assertThat(get(node, probe.getKey()).statusCode())
            .as(probe.getKey())
            .isEqualTo(probe.getValue());
      }
      assertThat(get(node, "/health").body())
          .isEqualTo("{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
      alarm(channel, AlarmAction.DEACTIVATE, AlarmType.NOSPACE);
      alarm(channel, AlarmAction.ACTIVATE, AlarmType.CORRUPT);
      assertThat(get(node, "/livez").statusCode()).isEqualTo(200);
      assertThat(get(node, "/readyz").body())
          .contains("[-]data_corruption failed: alarm activated: CORRUPT\n")
          .contains("[+]linearizable_read ok\n");
      assertThat(get(node, "/readyz/data_corruption").statusCode()).isEqualTo(503);
      assertThat(get(node, "/readyz/linearizable_read?verbose").body())
          .isEqualTo("[+]linearizable_read ok\nok\n");
      channel.shutdownNow();
    }
  }

  @Test
  @Tag("slow")
  void countsCallsUnderEtcdsMetricNames() throws Exception {
    try (RunningRoles store = launch(config("--quota-bytes=1000000"))) {
      KvServer node = kv(store);
      publish(node);
      ManagedChannel channel = channel(node);
      KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
      PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      int sent = kv.put(put).getSerializedSize();
      RangeRequest future =
          RangeRequest.newBuilder().setKey(put.getKey()).setRevision(1_000).build();
      assertThatThrownBy(() -> kv.range(future)).hasMessageContaining("future revision");
      String put1 =
          "{grpc_method=\"Put\"," + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} 1.0";
      assertThat(
              awaitMetric(
                  node,
                  "grpc_server_handled_total{grpc_code=\"OutOfRange\","
                      + put1.substring(1).replace("Put", "Range")))
          .contains("# TYPE grpc_server_started_total counter")
          .contains("grpc_server_started_total" + put1)
          .contains("grpc_server_msg_received_total" + put1)
          .contains("grpc_server_msg_sent_total" + put1)
          .contains("grpc_server_handled_total{grpc_code=\"OK\"," + put1.substring(1))
          .contains(
              "grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"")
          .contains(
              "etcd_network_client_grpc_received_bytes_total "
                  + (double) (put.getSerializedSize() + future.getSerializedSize()))
          .contains("etcd_network_client_grpc_sent_bytes_total " + (double) sent)
          .contains("etcd_server_quota_backend_bytes 1000000.0")
          .contains("etcd_server_proposals_pending 0.0")
          .contains("etcd_server_proposals_failed_total 0.0");
      channel.shutdownNow();
    }
  }

  @Test
  @Tag("slow")
  void aWatchWhoseClientDisconnectsIsCountedAsCanceled() throws Exception {
    try (RunningRoles store = launch(config())) {
      KvServer node = kv(store);
      publish(node);
      String labels =
          "grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"} ";
      // A gRPC client cancels its calls before it disconnects, so this test speaks HTTP/2 itself.
      try (var socket = new Socket("127.0.0.1", node.clientPorts().getFirst())) {
        socket.getOutputStream().write(openStream("/etcdserverpb.Watch/Watch"));
        awaitMetric(node, "grpc_server_started_total{" + labels + "1.0");
      }
      assertThat(
              awaitMetric(
                  node, "grpc_server_handled_total{grpc_code=\"Canceled\"," + labels + "1.0"))
          .contains("grpc_server_handled_total{grpc_code=\"Unavailable\"," + labels + "0.0");
    }
  }

  /** Returns the HTTP/2 preface, empty settings and the headers of a call on stream 1. */
  private static byte[] openStream(String path) {
    var headers = new StringBuilder("\u0083\u0086"); // :method POST and :scheme http
    for (String header :
        List.of(
            ":path " + path, ":authority test", "content-type application/grpc", "te trailers")) {
      headers.append('\0');
      for (String part : header.split(" ", 2)) {
        headers.append((char) part.length()).append(part);
      }
    }
    String settings = "\0\0\0\4\0\0\0\0\0";
    String frame = "\0\0" + (char) headers.length() + "\1\4\0\0\0\1" + headers;
    return ("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + settings + frame)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns the metrics once they contain the line. A call is counted after its response. */
  private static String awaitMetric(KvServer node, String line) throws Exception {
    Await.asserted(() -> assertThat(get(node, "/metrics").body()).contains(line));
    return get(node, "/metrics").body();
  }

  @Test
  void aNodeWithoutALeaderIsLiveButNotHealthy() throws Exception {

    try (RunningRoles store = launch(new InProcessCluster(directory, 3).config(1))) {
      KvServer node = kv(store);
      HttpResponse<String> health = get(node, "/health");
      assertThat(health.statusCode()).isEqualTo(503);
      assertThat(health.body()).isEqualTo("{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}");
      assertThat(get(node, "/health?serializable=true").statusCode()).isEqualTo(200);
      assertThat(get(node, "/readyz").statusCode()).isEqualTo(503);
      assertThat(get(node, "/readyz").body())
          .contains("[-]linearizable_read failed: etcdserver: no leader\n");
      assertThat(get(node, "/readyz/serializable_read").body()).contains("has not caught up");
      assertThat(get(node, "/readyz?exclude=linearizable_read&exclude=serializable_read").body())
          .isEqualTo("ok\n");
      assertThat(get(node, "/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  @Tag("slow")
  void keysAndTheMemberIdSurviveARestart() throws Exception {
    ByteString key = ByteString.copyFromUtf8("k");
    String id;
    try (RunningRoles store = launch(config())) {
      KvServer node = kv(store);
      publish(node);
      id = node.memberId();
      ManagedChannel channel = channel(node);
      KVGrpc.newBlockingStub(channel).put(PutRequest.newBuilder().setKey(key).build());
      channel.shutdownNow();
    }
    try (RunningRoles store = launch(config("--initial-cluster-state=existing"))) {
      KvServer node = kv(store);
      publish(node);
      assertThat(node.memberId()).isEqualTo(id);
      ManagedChannel channel = channel(node);
      assertThat(
              KVGrpc.newBlockingStub(channel)
                  .range(RangeRequest.newBuilder().setKey(key).build())
                  .getCount())
          .isEqualTo(1);
      var members =
          ClusterGrpc.newBlockingStub(channel).memberList(MemberListRequest.getDefaultInstance());
      assertThat(members.getMembers(0).getName()).isEqualTo("n1");
      assertThat(members.getHeader().getRevision()).isZero();
      channel.shutdownNow();
    }
  }

  /** The directory dates from when the key-value store was the only Raft group on the transport. */
  @Test
  void opensADataDirectoryWrittenWithASingleRaftGroup() throws Exception {
    ServerConfig config = config("--roles=kv,events", "--events-listen=127.0.0.1:0");
    NodeIdentity identity = NodeIdentity.fromFlags(config);
    KvMachine machine = new KvMachine(KvLimits.DEFAULT);
    try (RealWorld world =
            RealWorld.open(
                new RealWorldConfig(
                    identity.self(),
                    identity.clusterId(),
                    config.member().dataDir(),
                    config.member().peerListen().resolve(),
                    Map.of()));
        RaftNode alone =
            RaftNode.start(
                world.world(),
                RaftNodeConfig.of(identity.self(), identity.clusterId(), identity.founders()),
                machine)) {
      var put =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("k"))
              .setValue(ByteString.copyFromUtf8("old"))
              .build();
      join(alone.propose(KvCommand.put(put)));
    }
    try (RunningRoles store = launch(config)) {
      publish(kv(store));
      ManagedChannel channel = channel(kv(store));
      var range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      assertThat(KVGrpc.newBlockingStub(channel).range(range).getKvs(0).getValue().toStringUtf8())
          .isEqualTo("old");
      channel.shutdownNow();
    }
  }

  private static ManagedChannel channel(KvServer node) {
    return NettyChannelBuilder.forAddress("127.0.0.1", node.clientPorts().getFirst())
        .usePlaintext()
        .build();
  }

  @Test
  @Tag("slow")
  void startupFailsIfDataIsMissingOrThePortOrDirectoryIsInUse() throws Exception {
    assertThatThrownBy(() -> launch(config("--initial-cluster-state=existing")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("is empty, but --initial-cluster-state is existing");
    try (RunningRoles store = launch(config())) {
      KvServer node = kv(store);
      int taken = node.clientPorts().getFirst();
      assertThatThrownBy(() ->
              launch(
                  config(
                      "--data-dir=" + directory.resolve("n2"),
                      "--listen-client=127.0.0.1:" + taken)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("cannot listen for clients on")
          .hasMessageContaining("--listen-client");
      assertThatThrownBy(() -> launch(config()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("in use");
    }
  }
}
