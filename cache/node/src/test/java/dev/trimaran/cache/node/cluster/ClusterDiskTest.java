package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests starting, stopping and joining with real nodes, files and sockets. */
final class ClusterDiskTest {

  private static final int KEYS = 2000;

  @TempDir Path directory;

  private static CacheConfig.Durability durability(boolean log) {
    return new CacheConfig.Durability(log, SyncPolicy.ALWAYS, List.of(new SavePoint(3600, 1)));
  }

  private static void fill(InetSocketAddress address) throws IOException {
    try (PlainClient client = new PlainClient(address)) {
      client.send(
          IntStream.range(0, KEYS)
              .mapToObj(i -> "RPUSH list" + i + " a" + i)
              .toArray(String[]::new));
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.line()).isEqualTo(":1");
      }
      assertThat(client.ask("SET mortal x PXAT 4102444800000")).isEqualTo("+OK");
      assertThat(
              client.text(
                  "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('one',"
                      + " function() return 1 end)\""))
          .isEqualTo("lib");
    }
  }

  private static void check(InetSocketAddress address) throws IOException {
    try (PlainClient client = new PlainClient(address)) {
      assertThat(client.ask("DBSIZE")).isEqualTo(":" + (KEYS + 1));
      assertThat(client.text("LINDEX list77 0")).isEqualTo("a77");
      assertThat(client.ask("PEXPIRETIME mortal")).isEqualTo(":4102444800000");
      awaitLibrary(client);
      assertThat(client.ask("FCALL one 0")).isEqualTo(":1");
    }
  }

  /** Libraries reach the other nodes asynchronously, through the cluster's table. */
  private static void awaitLibrary(PlainClient client) {
    Await.until("the library arrives", () -> client.text("FUNCTION DUMP").contains("name=lib"));
  }

  private interface Use {
    void of(InetSocketAddress address) throws IOException;
  }

  private void alone(String name, boolean log, Use use) throws IOException {
    try (FileDisk disk = FileDisk.open(directory.resolve(name), "test");
        RunningCache cache = RunningCache.start(disk, durability(log))) {
      use.of(cache.address());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, true", "256, false"})
  @Tag("slow")
  void standaloneDataSurvivesConversionToAClusterAndARestart(int shards, boolean log)
      throws IOException {
    alone("n1", log, ClusterDiskTest::fill);
    try (RunningCluster cluster = new RunningCluster(shards, directory, durability(log))) {
      check(cluster.start(3, 2, 1).plain(2));
      cluster.stop(1, 2, 3);
      check(cluster.start(1, 2, 3).plain(3));
      assertThat(cluster.sum("ring_keys_held")).isGreaterThanOrEqualTo(2 * (KEYS + 1));
      cluster.stop(1);
      check(cluster.plain(3));
    }
    assertThatThrownBy(() -> alone("n1", log, address -> {}))
        .hasMessageContaining("belongs to a cache cluster");
  }

  @Test
  void aSnapshotOfAnUnshardedClusterRestoresAStandaloneNode() throws IOException {
    try (RunningCluster cluster =
            new RunningCluster(1, directory, durability(true)).start(1, 2, 3);
        PlainClient copy =
            new PlainClient(
                cluster.plain(RunningCluster.number(cluster.row("").inSync().getLast())))) {
      fill(cluster.plain(1));
      awaitLibrary(copy);
      assertThat(copy.ask("SAVE")).isEqualTo("+OK");
      copy.ask("CONFIG GET dbfilename");
      copy.bulk(copy.line());
      Path file =
          directory
              .resolve(cluster.row("").inSync().getLast().node())
              .resolve(copy.bulk(copy.line()));
      Files.copy(file, Files.createDirectory(directory.resolve("backup")).resolve("dump.rdb"));
    }
    alone("backup", false, ClusterDiskTest::check);
  }

  @Test
  @Tag("slow")
  void writesConcurrentWithSnapshotsSurviveAClusterRestart() throws IOException {
    try (RunningCluster cluster =
        new RunningCluster(256, directory, durability(true)).start(1, 2, 3)) {
      fill(cluster.plain(1));
      for (int number = 1; number <= 3; number++) {
        try (PlainClient client = new PlainClient(cluster.plain(number))) {
          client.send("BGSAVE");
          client.send(
              IntStream.range(0, KEYS)
                  .mapToObj(i -> "RPUSH list" + i + " b")
                  .toArray(String[]::new));
          assertThat(client.line()).isEqualTo("+Background saving started");
          for (int i = 0; i < KEYS; i++) {
            assertThat(client.line()).isEqualTo(":" + (1 + number));
          }
        }
      }
      cluster.stop(1, 2, 3);
      try (PlainClient client = new PlainClient(cluster.start(1, 2, 3).plain(1))) {
        client.send(IntStream.range(0, KEYS).mapToObj(i -> "LLEN list" + i).toArray(String[]::new));
        for (int i = 0; i < KEYS; i++) {
          assertThat(client.line()).isEqualTo(":4");
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void aNodeWithOtherDataOrAnotherSecretDoesNotJoin() throws IOException {
    alone("n4", false, ClusterDiskTest::fill);
    try (RunningCluster cluster =
        new RunningCluster(256, directory, durability(false)).start(1, 2, 3)) {
      CacheNode stranger = cluster.launch(5, "guess", false);
      assertThatThrownBy(() -> cluster.launch(4, "secret", false).stopped().join())
          .hasCauseInstanceOf(RefusedByClusterException.class)
          .hasMessageContaining("--cache-discard-data");
      cluster.stop(4);
      cluster.launch(4, "secret", true);
      assertThat(stranger.ring().orElseThrow().obstacle()).isNotEmpty();
      cluster.stop(5);
      cluster.settle();
      assertThat(cluster.sum("ring_nodes")).isEqualTo(4 * 4);
      assertThat(cluster.sum("ring_keys_held")).isZero();
    }
  }

  @Test
  void theClusterBusDisconnectsARespClient() throws IOException {
    try (RunningCluster cluster = RunningCluster.start(1);
        PlainClient lost = new PlainClient(cluster.bus(1));
        PlainClient client = new PlainClient(cluster.plain(1))) {
      lost.send("PING");
      assertThat(lost.drain()).as("the challenge alone").isLessThanOrEqualTo(28);
      assertThat(client.ask("SET k v")).isEqualTo("+OK");
    }
  }
}
