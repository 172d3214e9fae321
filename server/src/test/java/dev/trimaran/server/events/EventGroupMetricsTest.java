package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the metrics of a persistent subscription that falls behind. */
@Tag("slow")
class EventGroupMetricsTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final StreamIdentifier STREAM =
      StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8("s-1")).build();
  private static final String GAUGE =
      "trimaran_events_group_oldest_unacknowledged_seconds{group=\"g\",stream=\"s-1\"} ";

  @TempDir private Path directory = Path.of("");

  /** Polls the path until the response contains the expected text. */
  private static void until(EventServer server, String path, String pattern) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://" + server.address() + path)).build();

    try (HttpClient client = HttpClient.newHttpClient()) {
      Await.asserted(() ->
          assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
              .containsPattern(pattern));
    }
  }

  private static void untilGroupHas(EventServer server, String figure, int value) throws Exception {
    String labels = "{event_stream_id=\"s-1\",group_name=\"g\"} ";
    String line = "kurrentdb_persistent_sub_" + figure + labels + value + ".0\n";
    until(server, "/metrics", Pattern.quote(line));
  }

  private static void append(ManagedChannel channel) throws Exception {
    var call = StreamsGrpc.newBlockingV2Stub(channel).append();
    call.write(
        AppendReq.newBuilder()
            .setOptions(AppendReq.Options.newBuilder().setStreamIdentifier(STREAM).setAny(EMPTY))
            .build());
    call.write(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(UUID.newBuilder().setString(new java.util.UUID(1, 1).toString()))
                    .putMetadata("type", "happened")
                    .putMetadata("content-type", "application/json")
                    .setData(ByteString.copyFromUtf8("{}")))
            .build());
    call.halfClose();
    assertThat(call.read()).isNotNull();
  }

  private static void create(ManagedChannel channel) {
    var from = CreateReq.StreamOptions.newBuilder().setStreamIdentifier(STREAM).setStart(EMPTY);
    var settings =
        CreateReq.Settings.newBuilder()
            .setMessageTimeoutMs(60_000)
            .setMaxCheckpointCount(100)
            .setLiveBufferSize(500)
            .setHistoryBufferSize(500)
            .setReadBatchSize(20)
            .setConsumerStrategy("RoundRobin");
    var _ =
        PersistentSubscriptionsGrpc.newBlockingStub(channel)
            .create(
                CreateReq.newBuilder()
                    .setOptions(
                        CreateReq.Options.newBuilder()
                            .setGroupName("g")
                            .setStreamIdentifier(STREAM)
                            .setStream(from)
                            .setSettings(settings))
                    .build());
  }

  private static void acknowledgeOne(ManagedChannel channel, Work meanwhile) throws Exception {
    var call = PersistentSubscriptionsGrpc.newBlockingV2Stub(channel).read();
    var options =
        ReadReq.Options.newBuilder()
            .setGroupName("g")
            .setStreamIdentifier(STREAM)
            .setBufferSize(1)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY));
    call.write(ReadReq.newBuilder().setOptions(options).build());
    assertThat(call.read().hasSubscriptionConfirmation()).isTrue();
    UUID id = call.read().getEvent().getEvent().getId();
    call.write(ReadReq.newBuilder().setAck(ReadReq.Ack.newBuilder().addIds(id)).build());
    meanwhile.run();
    call.cancel("seen enough", null);
  }

  private interface Work {
    void run() throws Exception;
  }

  private static String metrics(int port) throws Exception {
    try (var in = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void theKeyValuePortHidesTheNamesOfAnEventStoreWithAuthentication() throws Exception {
    int metricsPort = FreePorts.pick();
    ServerConfig config =
        single(
            directory,
            "--roles=kv,events",
            "--events-authentication=on",
            "--listen-metrics=127.0.0.1:" + metricsPort);
    var admin = new Metadata();
    admin.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic YWRtaW46Y2hhbmdlaXQ=");
    try (RunningRoles running = startReady(config)) {
      ManagedChannel channel =
          NettyChannelBuilder.forTarget(requireNonNull(running.events()).address().toString())
              .intercept(MetadataUtils.newAttachHeadersInterceptor(admin))
              .usePlaintext()
              .build();
      try {
        append(channel);
        create(channel);
      } finally {
        channel.shutdownNow();
      }
      Await.asserted(() -> assertThat(metrics(metricsPort)).contains(GAUGE, "group_name=\"g\""));
      assertThat(metrics(kv(running).clientPorts().getFirst()))
          .contains("trimaran_events_streams")
          .doesNotContain("\"s-1\"", "\"g\"");
    }
  }

  @Test
  void theOldestUnacknowledgedMessageAgesAlsoWithoutConsumers() throws Exception {
    ServerConfig config = single(directory, "--roles=events");
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      ManagedChannel channel =
          NettyChannelBuilder.forTarget(server.address().toString()).usePlaintext().build();
      try {
        append(channel);
        create(channel);
        until(server, "/metrics", Pattern.quote(GAUGE) + "(0\\.0*[1-9]|[1-9])");
        until(
            server,
            "/stats",
            "\"groups\":\\[\\{\"stream\":\"s-1\",\"group\":\"g\",\"oldestUnacknowledgedMs\":[1-9]");
        untilGroupHas(server, "last_known_event_number", 0);
        untilGroupHas(server, "connections", 0);
        acknowledgeOne(
            channel,
            () -> {
              until(server, "/metrics", Pattern.quote(GAUGE) + "0\\.0\\n");
              untilGroupHas(server, "connections", 1);
              untilGroupHas(server, "items_processed_total", 1);
              untilGroupHas(server, "in_flight_messages", 0);
            });
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
