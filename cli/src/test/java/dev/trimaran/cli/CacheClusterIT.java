package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.hosting.Release;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The cache of a local cluster of real processes, operated with the CLI. */
class CacheClusterIT {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String[] KEYS =
      IntStream.range(0, 300).mapToObj(i -> "key:" + i).toArray(String[]::new);

  @AutoClose private final ProcessCluster cluster;

  CacheClusterIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private Jedis client(int index) {
    HostAndPort at =
        HostAndPort.from(
            new ClusterDirectory(cluster.directory).endpoints(Service.CACHE).get(index));
    return new Jedis(at.getHost(), at.getPort(), TIMEOUT_MILLIS);
  }

  private void write(int index) {
    try (Jedis client = client(index)) {
      for (String key : KEYS) {
        client.set(key, key);
      }
    }
  }

  private void assertServesAllKeys(int index) {
    try (Jedis client = client(index)) {
      assertThat(client.mget(KEYS)).containsExactly(KEYS);
    }
  }

  @Test
  void anUnshardedClusterSurvivesTheLossOfItsPrimary() throws IOException {
    cluster.create("up --no-events");
    assertThat(Files.getPosixFilePermissions(cluster.directory.resolve("cache-secret")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    write(0);
    assertServesAllKeys(2);

    String primary =
        cluster.run("ring lookup a -o json").replaceAll("(?s).*\"primary\":\"(n\\d)\".*", "$1");
    cluster.run("fault kill " + primary + " --for 600");
    int next = Integer.parseInt(primary.substring(1)) % 3;
    assertServesAllKeys(next);
    assertThat(cluster.run("cache get key:7")).isEqualTo("key:7\n");
    Invocation status = cluster.attempt("status");
    assertThat(status.success())
        .contains("ring: 2 of 3 nodes alive", " " + Release.version() + " ")
        .containsPattern(primary + " .* unreachable");
    assertThat(status.err()).contains("other nodes respond").doesNotContain("start a cluster");

    // A rejected "up" command does not cancel the node's pending restart.
    assertThat(cluster.attempt("up --chaos").err()).contains("--chaos");
    assertThat(cluster.directory.resolve("faults.json")).content().doesNotContain("resume");
    cluster.run("up");
    assertThat(cluster.directory.resolve("faults.json")).content().contains("resume");
    assertThat(cluster.run("fault resume " + primary)).contains("nothing to resume");
    cluster.run("fault heal");
    assertServesAllKeys((next + 2) % 3);
    assertThat(cluster.attempt("up --cache-vnodes 256").err())
        .contains("created with --cache-shards 1");
  }

  @Test
  @Tag("slow")
  void anUnshardedClusterIsShardedAndRestartsWithItsOldFlags() {
    cluster.create("up --no-events");
    write(0);
    try (Jedis client = client(2)) {
      client.rename(KEYS[0], "other");
      client.rename("other", KEYS[0]);
    }
    assertThat(cluster.attempt("ring plan --add n4").err()).contains("adds no capacity");
    assertThat(cluster.run("ring shard --plan"))
        .contains("RENAME from jedis: 2", "capacity would change");
    assertThat(cluster.attempt("ring shard").err()).contains("--force");

    assertThat(cluster.run("ring shard --force")).contains("now has 256 shards");

    assertThat(cluster.run("ring show"))
        .contains("33 %", "0 unavailable, 0 under-replicated, 0 moving");
    assertThat(cluster.run("ring shard")).contains("already has 256 shards");
    cluster.run("down");
    assertThat(cluster.run("up --cache-shards 1")).contains("(sharded cluster)");
    assertServesAllKeys(1);
  }

  @Test
  @Tag("slow")
  void aShardedClusterGrowsAndShrinks() {
    cluster.create("up --no-events --cache-shards 256");
    write(1);
    assertThat(cluster.run("ring plan --add n4")).contains("128 of 512 replicas");
    assertThat(cluster.run("ring add")).contains("added n4", "128 of 256 shards");
    assertServesAllKeys(3);

    assertThat(cluster.run("down")).contains("n1, n2, n3, n4");
    assertThat(cluster.run("up")).contains("4 nodes up");
    assertServesAllKeys(0);

    assertThat(cluster.run("ring remove n2")).contains("keep its process running");
    assertThat(cluster.run("ring remove n4")).contains("removed n4");
    assertThat(cluster.run("ps")).contains("n2").doesNotContain("n4 ");
    assertThat(cluster.run("ring add n2")).contains("added n2");
    assertThat(cluster.run("ring show"))
        .contains("33 %", "0 unavailable, 0 under-replicated, 0 moving");
    assertServesAllKeys(1);

    assertThat(cluster.attempt("ring replication-factor 4").err()).contains("needs 4 nodes");
    assertThat(cluster.run("ring plan --replication-factor 3")).contains("256 of 768 replicas");
    assertThat(cluster.run("ring replication-factor 3")).contains("from 2 to 3");
    assertThat(cluster.run("ring show"))
        .contains("0 under-replicated, 0 moving; replication factor 3");
    assertThat(cluster.run("status")).contains("replication factor 3").containsPattern("256 +n2\n");
    assertServesAllKeys(2);
    assertThat(cluster.attempt("ring remove n2 --no-wait").err())
        .contains("warning: with fewer cache nodes (2) than the replication factor (3)");
  }
}
