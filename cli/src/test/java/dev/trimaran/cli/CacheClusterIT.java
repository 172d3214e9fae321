package dev.trimaran.cli;

import org.junit.jupiter.api.Tag;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.output.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The cache of a local cluster of real processes, by the verbs that a user has. */
class CacheClusterIT {

  private static final int PATIENCE_MILLIS = 60_000;
  private static final String[] KEYS =
      IntStream.range(0, 300).mapToObj(i -> "key:" + i).toArray(String[]::new);

  @TempDir private Path temporary = Path.of("");

  private record Ran(int exit, String out, String err) {}

  @BeforeEach
  void startServersFromTheClassPath() throws IOException {
    Path launcher = temporary.resolve("launcher");
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        exec '%s' -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \\
          --sun-misc-unsafe-memory-access=allow -cp '%s' dev.trimaran.server.Main "$@"
        """
            .formatted(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path"))));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    System.setProperty("trimaran.launcher", launcher.toString());
  }

  @AfterEach
  void down() {
    attempt("down --force");
    System.clearProperty("trimaran.launcher");
  }

  private Path cluster() {
    return temporary.resolve("cluster");
  }

  private Ran attempt(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of("--dir", cluster().toString()));
    var console =
        new Console(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false);
    int exit = new Cli(console).run(words.toArray(String[]::new));
    return new Ran(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  private String run(String line) {
    Ran ran = attempt(line);
    assertThat(ran.exit()).as("%s: %s", line, ran.err()).isZero();
    return ran.out();
  }

  /**
   * On ports below those of other tests and of connections; {@code up} looks whether they are free.
   */
  private void up(String flags) {
    Ran ran;
    do {
      int base = ThreadLocalRandom.current().nextInt(10_000, 12_000);
      ran = attempt("up --no-events --timeout 120 --port-base " + base + flags);
    } while (ran.err().contains("cannot be opened"));
    assertThat(ran.exit()).as(ran.err()).isZero();
  }

  private Jedis client(int index) {
    HostAndPort at = HostAndPort.from(LocalCluster.cacheEndpoints(cluster()).get(index));
    return new Jedis(at.getHost(), at.getPort(), PATIENCE_MILLIS);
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

  private void kill(String name) throws IOException {
    String pid = Files.readAllLines(cluster().resolve(name).resolve("process")).getFirst();
    ProcessHandle process = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
  }

  @Test
  void aWholeClusterOutlivesItsPrimary() throws IOException {
    up("");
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
    assertThat(attempt("up --cache-vnodes 256").err()).contains("made with --cache-vnodes 1");
  }

  @Test
  @Tag("long")
  void aSpreadClusterGrowsAndShrinks() {
    up(" --cache-vnodes 256");
    write(1);
    assertThat(run("ring plan --add n4")).contains("128 of 512 copies");
    assertThat(run("ring add")).contains("added n4", "128 of 256 virtual nodes");
    assertAllIsAt(3);

    assertThat(run("down")).contains("n1, n2, n3, n4");
    assertThat(run("up --timeout 120")).contains("4 nodes up");
    assertAllIsAt(0);

    assertThat(run("ring remove n2")).contains("its process must stay");
    assertThat(run("ring remove n4")).contains("removed n4");
    assertThat(run("ps")).contains("n2").doesNotContain("n4 ");
    assertThat(run("ring add n2")).contains("added n2");
    assertThat(run("ring show")).contains("33 %", "0 unavailable, 0 with fewer copies, 0 moving");
    assertAllIsAt(1);
  }
}
