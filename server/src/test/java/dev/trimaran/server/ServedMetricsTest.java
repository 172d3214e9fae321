package dev.trimaran.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A node with all roles exports correct values for the metrics that dashboards and alerts query.
 */
class ServedMetricsTest {

  /** The series in etcd's mixin, except those about peers. */
  private static final String OF_ETCD =
      """
      etcd_server_has_leader etcd_server_leader_changes_seen_total etcd_server_quota_backend_bytes
      etcd_server_proposals_failed_total etcd_disk_wal_fsync_duration_seconds_bucket
      etcd_mvcc_db_total_size_in_bytes etcd_mvcc_db_total_size_in_use_in_bytes
      etcd_network_client_grpc_received_bytes_total etcd_network_client_grpc_sent_bytes_total
      grpc_server_started_total grpc_server_handled_total
      etcd_disk_backend_commit_duration_seconds_bucket
      """;

  /** The series that the dashboard and the alerts of redis_exporter query. */
  private static final String OF_REDIS =
      """
      redis_up redis_uptime_in_seconds redis_connected_clients redis_blocked_clients
      redis_memory_used_bytes redis_memory_max_bytes redis_total_system_memory_bytes
      redis_commands_total redis_commands_duration_seconds_total redis_keyspace_hits_total
      redis_keyspace_misses_total redis_net_input_bytes_total redis_net_output_bytes_total
      redis_db_keys redis_db_keys_expiring redis_expired_keys_total redis_evicted_keys_total
      redis_cluster_state redis_cluster_slots_fail
      """;

  private static final String OF_KURRENTDB =
      """
      kurrentdb_checkpoints kurrentdb_elections_count_total kurrentdb_current_incoming_grpc_calls
      kurrentdb_proc_up_time_seconds_total kurrentdb_sys_mem_bytes kurrentdb_sys_disk_bytes
      kurrentdb_persistent_sub_parked_messages kurrentdb_persistent_sub_checkpointed_event_commit_position
      """;

  private InProcessCluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new InProcessCluster(directory, 1, "--roles=kv,events,cache");
    cluster.startAll("--cache-shards=1", "--cache-max-memory=10mb");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void useCache() {
    try (Jedis redis = new Jedis("127.0.0.1", cluster.port(1, Port.CACHE), 20_000)) {
      redis.set("a", "1");
      redis.setex("b", 1000, "text");
      redis.get("a");
      redis.get("absent");
      redis.get("absent");
      assertThatThrownBy(() -> redis.incr("b")).isInstanceOf(JedisDataException.class);
    }
  }

  private void useEvents() {
    String address = cluster.address(1, Port.EVENTS);
    try (var log = RemoteEventLog.connect(address)) {
      for (int i = 0; i < 5; i++) {
        byte[] none = new byte[0];
        var event =
            new ProposedEvent(UUID.randomUUID(), "Seen", ContentType.BINARY, none, none, List.of());
        log.append(Append.to("s-1", ExpectedRevision.ANY, List.of(event)));
      }
      log.report(new ProjectionReport("balances", ProjectionReport.State.FAILING, 2, 7));
    }
    var settings =
        CreateReq.Settings.newBuilder()
            .setMaxCheckpointCount(100)
            .setLiveBufferSize(500)
            .setHistoryBufferSize(500)
            .setReadBatchSize(20)
            .setConsumerStrategy("RoundRobin");
    Empty empty = Empty.getDefaultInstance();
    var all = CreateReq.AllOptions.newBuilder().setStart(empty).setNoFilter(empty);
    var group = CreateReq.Options.newBuilder().setGroupName("g").setAll(all).setSettings(settings);
    ManagedChannel channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    try {
      var _ =
          PersistentSubscriptionsGrpc.newBlockingStub(channel)
              .create(CreateReq.newBuilder().setOptions(group).build());
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Polls until the metrics contain all given strings, because some samples are a second old.
   * Returns the samples by name and labels.
   */
  private Map<String, Double> scrapeWith(String... parts) throws Exception {
    URI metrics = URI.create("http://127.0.0.1:" + cluster.port(1, Port.CLIENT) + "/metrics");

    String page;
    try (HttpClient client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(metrics).build();
      var text = HttpResponse.BodyHandlers.ofString();
      Await.asserted(() -> assertThat(client.send(request, text).body()).contains(parts));
      page = client.send(request, text).body();
    }

    Map<String, Double> samples = new HashMap<>();
    for (String line : page.lines().filter(one -> !one.startsWith("#")).toList()) {
      int space = line.lastIndexOf(' ');
      samples.put(line.substring(0, space), Double.valueOf(line.substring(space + 1)));
    }
    return samples;
  }

  private static List<String> ofOurDashboard() throws Exception {
    String text = Files.readString(Path.of("src/operating/grafana.json"));
    JsonNode dashboard = JsonMapper.shared().readTree(text);
    assertThat(dashboard.findValuesAsString("expr"))
        .isNotEmpty()
        .allMatch(query -> query.contains("trimaran_"));
    return Pattern.compile("trimaran_\\w+")
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void exportsTheMetricsThatDashboardsAndAlertsQuery() throws Exception {

    useCache();
    useEvents();
    Map<String, Double> samples = scrapeWith("cmd=\"incr\"", "group_name=\"g\"");
    assertThat(samples.keySet().stream().map(series -> series.replaceFirst("\\{.*", "")).distinct())
        .containsAll(ofOurDashboard())
        .contains((OF_ETCD + OF_REDIS + OF_KURRENTDB).split("\\s+"));
    assertThat(samples)
        .containsEntry("redis_up", 1.0)
        .containsEntry("redis_db_keys{db=\"db0\"}", 2.0)
        .containsEntry("redis_db_keys_expiring{db=\"db0\"}", 1.0)
        .containsEntry("redis_commands_total{cmd=\"get\"}", 3.0)
        .containsEntry("redis_commands_failed_calls_total{cmd=\"incr\"}", 1.0)
        .containsEntry("redis_keyspace_misses_total", 2.0)
        .containsEntry("redis_memory_max_bytes", 10.0 * (1 << 20))
        .containsEntry("redis_cluster_slots_ok", 16_384.0)
        .containsKey("kurrentdb_statuses{name=\"Node\",status=\"Leader\"}")
        .containsEntry(
            "kurrentdb_projection_status{projection=\"balances\",status=\"Faulted\"}", 1.0)
        .containsEntry("kurrentdb_projection_running{projection=\"balances\"}", 0.0)
        .containsEntry(
            "trimaran_events_projection_quarantined_streams{projection=\"balances\"}", 7.0);
    double events = requireNonNull(samples.get("kurrentdb_io_events_total{activity=\"written\"}"));
    assertThat(events).isGreaterThanOrEqualTo(5);
    assertThat(samples.get("trimaran_events_projection_lag_events{projection=\"balances\"}"))
        .isEqualTo(events - 2);
    assertThat(samples.get("trimaran_events_projection_lag_seconds{projection=\"balances\"}"))
        .isNotNegative();
    // A slow reply makes the client ping the node or repeat its call.
    assertThat(samples.get("kurrentdb_incoming_grpc_calls_total{kind=\"total\"}"))
        .isGreaterThanOrEqualTo(7);
  }
}
