package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.single;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The dashboard's routes report the age of their data, and omit unknown values. */
class DashboardAnswersTest {

  @TempDir private Path directory = Path.of("");
  private final List<Integer> ports = FreePorts.pick(2);

  private RunningRoles start(String... more) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("--heartbeat-interval-ms=20", "--election-timeout-ms=100"));
    words.add("--dashboard-listen=127.0.0.1:" + ports.getFirst());
    words.addAll(List.of(more));
    return launch(single(directory, Map.of(), words));
  }

  /** Returns the first line of the response that matches the predicate. */
  private JsonNode first(String path, Predicate<JsonNode> wanted) throws IOException {
    var url = URI.create("http://127.0.0.1:" + ports.getFirst() + "/api/" + path).toURL();
    try (var in = new BufferedReader(new InputStreamReader(url.openStream(), UTF_8))) {
      return in.lines()
          .map(line -> JsonMapper.shared().readTree(line.replaceFirst("^data: ", "")))
          .filter(wanted)
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void theFeedReportsWhenEachNodeLastResponded() throws IOException {
    try (var _ = start("--roles=cache", "--dashboard-nodes=n2=127.0.0.1:" + ports.getLast())) {
      JsonNode checkpoint =
          first(
              "feed",
              line ->
                  line.at("/contacts/n1/health").asString("").equals("alive")
                      && line.at("/contacts/n2/health").asString("").equals("dead"));
      assertThat(checkpoint.has("kind")).as("earlier pages must ignore it").isFalse();
      assertThat(checkpoint.at("/contacts/n1/answered").asLong())
          .isLessThanOrEqualTo(checkpoint.get("now").asLong());
      assertThat(checkpoint.at("/contacts/n2/answered").isNull()).isTrue();
    }
  }

  @Test
  void aNodeThatLoadsItsDataIsStartingRatherThanDead() throws IOException {
    String other = "127.0.0.1:" + ports.getLast();
    List<String> words = List.of("--roles=cache", "--dashboard-listen=" + other);
    var loading = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
    try (var _ = StartupProbes.open(loading, ServerTls.load(loading));
        var _ = start("--roles=cache", "--dashboard-nodes=n2=" + other)) {
      first("feed", line -> line.at("/contacts/n2/health").asString("").equals("starting"));
    }
  }

  @Test
  void withoutALeaderSubscriptionsAreUnknownRatherThanNone() throws IOException {
    String members = "--initial-cluster=n1=127.0.0.1:1,n2=127.0.0.1:" + ports.getLast();
    try (var _ = start("--roles=events", members)) {
      JsonNode figures = first("feed", line -> line.has("events"));
      assertThat(figures.has("groups")).isFalse();
      assertThat(figures.has("ageMs")).isTrue();
    }
  }

  @Test
  void binaryKeysAreCountedAndLongValuesHaveTheirTrueLength() throws IOException {
    try (var node = start("--roles=kv,cache");
        var kv =
            KvClient.connect(
                List.of("127.0.0.1:" + requireNonNull(node.store()).clientPorts().getFirst()));
        var cache =
            new Jedis(
                "127.0.0.1",
                requireNonNull(node.cache()).addresses().getFirst().getPort(),
                30_000)) {
      node.ready().join();
      kv.put(PutRequest.newBuilder().setKey(ByteString.fromHex("61ff01")).build()).join();
      kv.put(PutRequest.newBuilder().setKey(ByteString.fromHex("ff")).build()).join();
      assertThat(first("data/keys", _ -> true).get("total").asInt()).isEqualTo(2);
      assertThat(first("data/keys?prefix=a", _ -> true).findValuesAsString("key"))
          .containsExactly("a\\xff\\x01");

      cache.set("long", "x".repeat(2_000_000));
      JsonNode found = first("data/entry?key=long", _ -> true);
      assertThat(found.at("/value/size").asInt()).isEqualTo(2_000_000);
      assertThat(found.at("/value/truncated").asBoolean()).isTrue();
    }
  }
}
