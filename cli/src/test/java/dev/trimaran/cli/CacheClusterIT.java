package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The cache of a local cluster of real processes, by the verbs that a user has. */
class CacheClusterIT extends WithLocalCluster {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String[] KEYS =
      IntStream.range(0, 300).mapToObj(i -> "key:" + i).toArray(String[]::new);

  private Jedis client(int index) {
    HostAndPort at = HostAndPort.from(LocalCluster.cacheEndpoints(cluster()).get(index));
    return new Jedis(at.getHost(), at.getPort(), TIMEOUT_MILLIS);
  }

  private void write(int index) {
    try (Jedis client = client(index)) {
      for (String key : KEYS) {
        client.set(key, key);
      }
    }
  }

  private void assertAllIsAt(int index) {
    try (Jedis client = client(index)) {
      assertThat(client.mget(KEYS)).containsExactly(KEYS);
    }
  }

  @Test
  void aWholeClusterOutlivesItsPrimary() throws IOException {
    up(" --no-events");
    assertThat(Files.getPosixFilePermissions(cluster().resolve("cache-secret")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    write(0);
    assertAllIsAt(2);

    String primary =
        run("ring lookup a -o json").replaceAll("(?s).*\"primary\":\"(n\\d)\".*", "$1");
    kill(primary);
    int next = Integer.parseInt(primary.substring(1)) % 3;
    assertAllIsAt(next);
    assertThat(run("cache get key:7 --timeout 60")).isEqualTo("key:7\n");
    assertThat(run("status --timeout 60")).contains("unreachable", "ring: 2 of 3 nodes alive");

    run("up --timeout 120");
    assertAllIsAt((next + 2) % 3);
    assertThat(attempt("up --cache-vnodes 256").err()).contains("created with --cache-vnodes 1");
  }

  @Test
  @Tag("long")
  void aSpreadClusterGrowsAndShrinks() {
    up(" --no-events --cache-vnodes 256");
    write(1);
    assertThat(run("ring plan --add n4")).contains("128 of 512 replicas");
    assertThat(run("ring add")).contains("added n4", "128 of 256 virtual nodes");
    assertAllIsAt(3);

    assertThat(run("down")).contains("n1, n2, n3, n4");
    assertThat(run("up --timeout 120")).contains("4 nodes up");
    assertAllIsAt(0);

    assertThat(run("ring remove n2")).contains("keep its process running");
    assertThat(run("ring remove n4")).contains("removed n4");
    assertThat(run("ps")).contains("n2").doesNotContain("n4 ");
    assertThat(run("ring add n2")).contains("added n2");
    assertThat(run("ring show")).contains("33 %", "0 unavailable, 0 under-replicated, 0 moving");
    assertAllIsAt(1);
  }
}
