package dev.trimaran.operations.importer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.Invocation;
import dev.trimaran.cli.RunningCommand;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.operations.importer.redis.OriginalServer.Release;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves data from real Redis and Valkey servers into a cache, and back. */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedisImportIT {

  /** The permissions that docs/cache/migrating-from-redis.md lists. */
  private static final String READ_ONLY_USER =
      "ACL SETUSER importer on >secret ~* &__redis__:invalidate +@read +@connection -@dangerous"
          + " +info +subscribe +function|list +cluster|slots";

  @TempDir private Path directory = Path.of("");
  private final InProcessCache cache = new InProcessCache();
  private final List<OriginalServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(OriginalServer::close);
    cache.close();
  }

  private OriginalServer start(Release release, String name, String... flags) throws IOException {
    servers.add(new OriginalServer(release, directory.resolve(name), flags));
    return servers.getLast();
  }

  private String line(String from, String to) {
    return "import redis://%s --endpoint %s --state %s"
        .formatted(from, to, directory.resolve("state"));
  }

  private RunningCommand importFrom(String address, String flags) throws IOException {
    return new RunningCommand(line(address, cache.address) + flags);
  }

  /** Writes from before the first pass until well after it. */
  private static void writeWhileFollowing(RunningCommand command, String address) {
    Random random = SampleData.random();
    try (Client writer = new Client(address)) {
      command.await(() -> {
        IntStream.range(0, 50).forEach(_ -> SampleData.change(writer, random));
        return command.err().contains("following changes");
      });
      IntStream.range(0, 5000).forEach(_ -> SampleData.change(writer, random));
      // Removes the keys that would expire while the test compares the servers.
      for (int database : List.of(0, 3, 9)) {
        writer.run("SELECT " + database);
        writer.repeat(200, "PEXPIRE string:# 100000000");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void everyTypeIsImportedUnderWritesAndExportedBackToRedis(Release release) throws IOException {
    OriginalServer source = start(release, "source");
    SampleData.fill(source.client);
    source.client.repeat(3000, "SET filler:# #");
    source.client.run(READ_ONLY_USER);
    RunningCommand command = importFrom("importer:secret@" + source.address, " --follow");
    writeWhileFollowing(command, source.address);
    // The change to the consumer group comes after the stream's last invalidation was handled.
    source.client.run("SET marker 1");
    command.await(() -> cache.client.run("GET marker").equals("1"));
    source.client.run("SET marker 2");
    command.await(() -> cache.client.run("GET marker").equals("2"));
    source.client.run("XREADGROUP GROUP workers alice COUNT 2 STREAMS stream >");
    source.client.run("XACK stream workers 1-10");
    source.client.call("FUNCTION", "LOAD", SampleData.LIBRARY.replace("greet", "late"));
    String changes = source.client.info("rdb_changes_since_last_save");
    command.cutOver().assertSucceeds();
    assertThat(source.client.info("rdb_changes_since_last_save")).isEqualTo(changes);
    Map<String, String> expected = Contents.of(source.client);
    assertThat(Contents.of(cache.client)).isEqualTo(expected);

    Path file = Files.createDirectory(directory.resolve("back")).resolve("dump.rdb");
    String format = release == Release.VALKEY_9 ? "valkey" : "redis";
    new RunningCommand(
            "cache export %s --format %s --endpoint %s".formatted(file, format, cache.address))
        .assertSucceeds();
    assertThat(OriginalServer.output(release.program("check-rdb"), file.toString()))
        .contains("Checksum OK", "RDB looks OK");
    assertThat(Contents.of(start(release, "back").client)).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void migratesBackToRedisUnderWrites(Release release) throws IOException {
    OriginalServer original = start(release, "target");
    SampleData.fill(cache.client);
    if (release == Release.REDIS_7_0) {
      new RunningCommand(line(cache.address, original.address)).assertFails(1, "key \"ttl:");
      cache.client.run("DEL ttl:small ttl:large");
    }
    RunningCommand command =
        new RunningCommand(line(cache.address, original.address) + " --follow");
    writeWhileFollowing(command, cache.address);
    command.cutOver().assertSucceeds();
    assertThat(Contents.of(original.client)).isEqualTo(Contents.of(cache.client));
  }

  @Test
  void anImportThatIsKilledResumes() throws IOException {
    OriginalServer source = start(Release.REDIS_7_0, "source");
    source.client.repeat(40_000, "SET key:# #");
    Process process = Invocation.inChildJvm(line(source.address, cache.address), "256m").start();
    try {
      Await.that("a quarter of the keys is copied")
          .pollInterval(Duration.ofMillis(2))
          .until(() -> (Long) cache.client.run("DBSIZE") >= 10_000 || !process.isAlive());
    } finally {
      process.destroyForcibly().onExit().join();
    }
    assertThat((Long) cache.client.run("DBSIZE")).isBetween(10_000L, 39_999L);
    source.client.repeat(2000, "DEL key:1#");
    source.client.repeat(2000, "APPEND key:2# changed");

    RunningCommand resumed = importFrom(source.address, "");
    resumed.assertSucceeds();
    assertThat(resumed.err()).contains("resuming");
    assertThat(Contents.of(cache.client)).isEqualTo(Contents.of(source.client));
  }

  @Test
  void reportsUnsupportedCommandsAndDataTypes() throws IOException {
    OriginalServer source = start(Release.REDIS_8_8, "source");
    source.client.run("SET kept 1", "ARSET array 0 a", "VADD vectors VALUES 2 1 0 a");
    importFrom(source.address, "")
        .assertFails(1, "ARSET (1 call)", "cannot import key", "--skip-unsupported");
    assertThat(importFrom(source.address, " --skip-unsupported").assertSucceeds())
        .contains(
            "key \"array\" in database 0: unsupported array",
            "key \"vectors\" in database 0: unsupported module type vectorset");
    assertThat(cache.client.list("KEYS", "*")).isEqualTo(List.of("kept"));
  }

  @Test
  void theSourceMayRequireMutualTls() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("test CA");
    Path ca = directory.resolve("ca.crt");
    authority.writeCertificate(ca);
    authority.issue(CertificateRequest.node("node", "127.0.0.1")).write(directory, "node");
    authority.issue(CertificateRequest.client("importer")).write(directory, "importer");
    int port = FreePorts.pick();
    String flags =
        "--tls-port %s --tls-ca-cert-file %s --tls-cert-file %3$s.crt --tls-key-file %3$s.key"
            .formatted(port, ca, directory.resolve("node"));
    OriginalServer source = start(Release.REDIS_7_0, "source", flags.split(" "));
    String address = "127.0.0.1:" + port;
    String trust = " --source-cacert " + ca;
    String identity =
        " --source-cert %1$s.crt --source-key %1$s.key".formatted(directory.resolve("importer"));

    importFrom(address, "").assertFails(3, "--source-cacert");
    importFrom(address, identity).assertFails(3, "--source-cacert");
    importFrom(address, trust).assertFails(3, "--source-cert and --source-key");
    RunningCommand command =
        importFrom(address, trust + identity + " --follow").awaitNote("following changes");
    source.client.run("SET key 1");
    command.cutOver().assertSucceeds();
    assertThat(cache.client.run("GET key")).isEqualTo("1");
  }

  @Test
  void swappedDatabasesAreNoticedAtTheCutover() throws IOException {
    OriginalServer source = start(Release.REDIS_7_0, "source");
    source.client.run("SET key 1");
    RunningCommand command = importFrom(source.address, " --follow").awaitNote("following changes");
    source.client.run("SWAPDB 0 1");
    command.cutOver().assertSucceeds();
    assertThat(Contents.of(cache.client)).containsOnlyKeys("db1 key");
  }

  @Test
  void aRestartOfTheSourceDoesNotEmptyTheTarget() throws IOException {
    OriginalServer source = start(Release.REDIS_7_0, "source");
    source.client.run("SET key 1");
    RunningCommand command = importFrom(source.address, " --follow").awaitNote("following changes");
    source.close();
    servers.add(new OriginalServer(Release.REDIS_7_0, directory, source.port));
    command.assertFails(1, "has restarted");
    servers.getLast().client.run("SET refilled 1");
    importFrom(source.address, "").assertFails(4, "has restarted");
    assertThat(cache.client.run("GET key")).isEqualTo("1");
  }

  @Test
  void allPrimariesOfARedisClusterAreFollowed() throws IOException {
    List<OriginalServer> nodes = new ArrayList<>();
    for (String slots : List.of("0 8000", "8001 16383")) {
      String bus = Integer.toString(FreePorts.pick());
      OriginalServer node =
          start(Release.REDIS_7_0, bus, "--cluster-enabled", "yes", "--cluster-port", bus);
      node.client.run("CLUSTER ADDSLOTSRANGE " + slots);
      nodes.forEach(
          other -> other.client.run("CLUSTER MEET " + node.address.replace(':', ' ') + " " + bus));
      nodes.add(node);
    }
    for (OriginalServer node : nodes) {
      Await.until(
          "the cluster is formed",
          () -> node.client.run("CLUSTER INFO").toString().contains("cluster_state:ok"));
    }
    // The hash tags {b} and {a} are in the slots 3300 and 15495.
    nodes.getFirst().client.repeat(100, "SET {b}# #");
    nodes.getLast().client.repeat(100, "SET {a}# #");
    RunningCommand command =
        importFrom(nodes.getFirst().address, " --follow").awaitNote("following changes");
    nodes.getFirst().client.repeat(50, "INCR {b}#");
    nodes.getLast().client.repeat(50, "DEL {a}#");
    command.cutOver().assertSucceeds();
    Map<String, String> expected = new TreeMap<>();
    nodes.forEach(node -> expected.putAll(Contents.of(node.client)));
    assertThat(Contents.of(cache.client)).hasSize(150).isEqualTo(expected);
  }

  @Test
  void aReplicaThatLosesOrChangesItsPrimaryDoesNotEmptyTheTarget() throws IOException {
    OriginalServer primary = start(Release.REDIS_7_0, "primary", "--repl-diskless-sync-delay", "0");
    OriginalServer empty = start(Release.REDIS_7_0, "empty", "--repl-diskless-sync-delay", "0");
    OriginalServer replica = start(Release.REDIS_7_0, "replica");
    primary.client.run("SET key 1");
    replica.client.run("REPLICAOF 127.0.0.1 " + primary.port);
    Await.until(
        "the replica is in sync", () -> replica.client.info("master_link_status").equals("up"));
    RunningCommand command =
        importFrom(replica.address, " --follow").awaitNote("following changes");
    primary.close();
    command.awaitNote("link to its primary is down");
    replica.client.run("REPLICAOF 127.0.0.1 " + empty.port);
    command.assertFails(1, "its primary has restarted or been replaced");
    assertThat(cache.client.run("GET key")).isEqualTo("1");
  }

  @Test
  void largeKeysAreCopiedAndRepairedInPieces() throws IOException {
    OriginalServer source = start(Release.REDIS_8_8, "source");
    for (String write :
        List.of(
            "HSET hash # ",
            "SADD set #",
            "ZADD zset #.1 #",
            "RPUSH list #",
            "XADD stream 1-# f ",
            "APPEND string #")) {
      source.client.repeat(600, write + "x".repeat(8000));
    }
    source.client.run(
        "HEXPIRE hash 9999 FIELDS 2 1 2",
        "EXPIRE set 9999",
        "EXPIRE stream 9999",
        "ZADD zset -inf low",
        "SADD set old",
        "XGROUP CREATE stream workers 0",
        "XREADGROUP GROUP workers alice COUNT 3 STREAMS stream >",
        "XDEL stream 1-1");
    cache.client.run("CONFIG SET maxmemory 3mb maxmemory-policy noeviction");
    importFrom(source.address, "").assertFails(1, "out of memory", "(at key \"");
    cache.client.run("CONFIG SET maxmemory 0");

    RunningCommand command = importFrom(source.address, " --follow").awaitNote("following changes");
    source.client.run(
        "HPERSIST hash FIELDS 1 1",
        "HDEL hash 3",
        "HSET hash 4 new",
        "PERSIST set",
        "SREM set old",
        "ZREM zset low",
        "LSET list 300 new",
        "RPOP list",
        "SETRANGE string 99 new");
    command.cutOver().assertSucceeds();
    assertThat(Contents.of(cache.client).equals(Contents.of(source.client)))
        .as("equal contents")
        .isTrue();
    assertThat(cache.client.info("cmdstat_restore")).isEmpty();

    source.client.run("RENAME list set", "DEL stream");
    command = importFrom(source.address, " --follow --overwrite").awaitNote("following changes");
    cache.client.run("HSET hash extra 1", "RPUSH set extra", "ZPOPMIN zset", "EXPIRE string 9999");
    assertThat(command.cutOver().assertFails(1, "differ")).contains("differences (4)");
  }
}
