package dev.trimaran.operations.importer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.ProcessCluster;
import dev.trimaran.cli.RunningCommand;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.importer.redis.OriginalServer.Release;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves data from Redis into a cache cluster of real processes, and back. */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedisClusterImportIT {

  @TempDir private Path directory = Path.of("");
  private final Random random = SampleData.random();

  @AutoClose private final ProcessCluster cluster;

  RedisClusterImportIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private OriginalServer redis(String name) throws IOException {
    return new OriginalServer(Release.REDIS_8_8, directory.resolve(name));
  }

  private List<String> nodes() {
    return new ClusterDirectory(cluster.directory).endpoints(Service.CACHE);
  }

  private RunningCommand importFrom(String address, String flags) throws IOException {
    return new RunningCommand(
        "import redis://%s --state %s %s".formatted(address, directory.resolve("state"), flags));
  }

  /** Changes keys at random, and leaves none that could expire during a comparison. */
  private void change(Client writer) {
    IntStream.range(0, 1000).forEach(_ -> SampleData.change(writer, random));
    for (int database : List.of(9, 3, 0)) {
      writer.run("SELECT " + database);
      writer.repeat(200, "PEXPIRE string:# 100000000");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  @Tag("soak")
  void importsThroughAFailoverAndMigratesBackToRedis(int shards) throws IOException {
    cluster.create("up --no-events --cache-shards " + shards);
    try (OriginalServer source = redis("source");
        Client survivor = new Client(nodes().getLast())) {
      SampleData.fill(source.client);
      source.client.repeat(Soak.size(1200, 5000), "SET filler:# #");
      RunningCommand command =
          importFrom(source.address, "--follow --dir " + cluster.directory)
              .awaitNote("following changes");
      change(source.client);
      cluster.kill("n1"); // The import is connected to this node.
      change(source.client);

      command.awaitNote("reconnecting").cutOver().assertSucceeds();
      Map<String, String> expected = Contents.of(source.client);
      assertThat(Contents.of(survivor)).isEqualTo(expected);

      Path file = Files.createDirectory(directory.resolve("exported")).resolve("dump.rdb");
      cluster.run("cache export " + file);
      try (OriginalServer exported = redis("exported")) {
        assertThat(Contents.of(exported.client)).isEqualTo(expected);
      }

      String back = "--follow --overwrite --endpoints " + source.address;
      command = importFrom(String.join(",", nodes()), back).awaitNote("following changes");
      change(survivor);
      command.cutOver().assertSucceeds();
      assertThat(Contents.of(source.client))
          .isEqualTo(Contents.of(survivor))
          .isNotEqualTo(expected);
    }
  }

  @Test
  void aWriteToAnyNodePreventsResuming() throws IOException {
    cluster.create("up --no-events --cache-shards 256");
    String target = "--dir " + cluster.directory;
    String key =
        IntStream.range(0, 100)
            .mapToObj(i -> "other:" + i)
            .filter(name ->
                cluster.run("ring lookup " + name + " -o json").contains("\"primary\":\"n3\""))
            .findFirst()
            .orElseThrow();
    try (OriginalServer source = redis("source");
        Client client = new Client(nodes().getFirst())) {
      source.client.repeat(100, "SET key:# #");
      source.client.repeat(600, "HSET large # " + "x".repeat(8000));
      RunningCommand command =
          importFrom(source.address, "--follow " + target).awaitNote("following changes");
      client.run("SET " + key + " 1");
      assertThat(command.cutOver().assertFails(1, "differ")).contains("differences (1)");

      importFrom(source.address, target).assertFails(4, "another client has written");
      assertThat(client.run("GET " + key)).isEqualTo("1");
      Files.delete(directory.resolve("state"));
      importFrom(nodes().getLast(), "--overwrite " + target).assertFails(2, "is also the target");

      // When migrating back, all nodes of the cluster count as the same source.
      client.run("DEL large");
      String back = "--follow --overwrite --endpoints " + source.address;
      command =
          importFrom(String.join(",", nodes().reversed()), back).awaitNote("following changes");
      cluster.kill("n3");
      command.awaitNote("reconnecting").cutOver().assertSucceeds();
    }
  }
}
