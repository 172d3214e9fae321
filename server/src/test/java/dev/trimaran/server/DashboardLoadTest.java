package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.single;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.PutRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class DashboardLoadTest {

  @Test
  void theFeedReportsEarlierRequestsAndTheReportsOfTheCli(@TempDir Path directory)
      throws IOException {
    int port = FreePorts.pick();
    Files.writeString(directory.resolve("demo.json"), "{\"atMs\":7}");
    Files.writeString(directory.resolve("faults.json"), "[damaged");
    var config =
        single(
            directory.resolve("n1"),
            "--roles=kv,cache",
            "--chaos",
            "--chaos-cluster=" + directory,
            "--dashboard-listen=127.0.0.1:" + port);
    try (var node = InProcessCluster.launch(config);
        var kv =
            KvClient.connect(
                List.of("127.0.0.1:" + requireNonNull(node.store()).clientPorts().getFirst()));
        var cache =
            new Jedis(
                "127.0.0.1",
                requireNonNull(node.cache()).addresses().getFirst().getPort(),
                30_000)) {
      node.ready().join();
      for (int i = 0; i < 3; i++) {
        kv.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build()).join();
      }
      cache.get("text");
      cache.set("text", "a");
      assertThatThrownBy(() -> cache.incr("text")).hasMessageContaining("not an integer");

      Map<String, Long> sums = new HashMap<>();
      JsonNode local = null;
      long previousSecond = 0;
      var url = URI.create("http://127.0.0.1:" + port + "/api/feed").toURL();
      try (var in = new BufferedReader(new InputStreamReader(url.openStream(), UTF_8))) {
        while (sums.getOrDefault("kv/requests", 0L) < 3
            || sums.getOrDefault("cache/errors", 0L) < 1
            || sums.getOrDefault("kv/latency", 0L) < 3
            || sums.getOrDefault("cache/latency", 0L) < 3
            || sums.getOrDefault("misses", 0L) < 1
            || local == null) {
          JsonNode event = JsonMapper.shared().readTree(in.readLine().replaceFirst("^data: ", ""));
          assertThat(Thread.interrupted()).as("timed out with %s", sums).isFalse();
          local = event.has("local") ? event.get("local") : local;
          assertThat(event.has("load") && event.has("kind"))
              .as("older pages ignore load")
              .isFalse();
          for (JsonNode sample : event.path("load")) {
            long second = sample.path("second").asLong();
            assertThat(sample.path("seconds").asLong(-1))
                .isEqualTo(previousSecond == 0 ? 0 : second - previousSecond);
            previousSecond = second;
            sums.merge("misses", sample.at("/lookups/misses").asLong(), Long::sum);
            for (String field : List.of("kv/latency", "cache/latency")) {
              sample
                  .at("/systems/" + field)
                  .forEach(count -> sums.merge(field, count.asLong(), Long::sum));
            }
            for (String field : List.of("kv/requests", "kv/errors", "kv/micros", "cache/errors")) {
              sums.merge(field, sample.at("/systems/" + field).asLong(), Long::sum);
            }
          }
        }
      }
      assertThat(sums).containsEntry("kv/requests", 3L).containsEntry("kv/errors", 0L);
      assertThat(sums.get("kv/micros")).isPositive();
      assertThat(sums).containsEntry("kv/latency", 3L).containsEntry("misses", 1L);
      assertThat(local).hasToString("{\"demo\":{\"atMs\":7}}");
    }
  }
}
