package dev.trimaran.operations.importer.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import dev.trimaran.cli.RunningCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Checks the header and the checksum of an export. {@link RedisImportIT} loads such files. */
@Tag("slow")
class CacheExportTest {

  @TempDir private Path directory = Path.of("");
  private final InProcessCache cache = new InProcessCache();

  @AfterEach
  void stop() {
    cache.close();
  }

  private RunningCommand export(String name, String flags) throws IOException {
    return new RunningCommand(
        "cache export " + directory.resolve(name) + " --endpoint " + cache.address + flags);
  }

  private String headerOfExport(String format) throws IOException {
    export("dump.rdb", " --overwrite --format " + format).assertSucceeds();
    byte[] file = Files.readAllBytes(directory.resolve("dump.rdb"));
    int end = file.length - Long.BYTES;
    assertThat(Long.reverseBytes(ByteBuffer.wrap(file).getLong(end)))
        .isEqualTo(Crc64.update(0, file, 0, end));
    return new String(file, 0, RdbVersion.HEADER_BYTES, US_ASCII);
  }

  @Test
  void theHeaderHasTheLowestVersionThatTheContentsNeed() throws IOException {
    cache.client.run("HSET hash a 1 b 2");
    assertThat(headerOfExport("redis")).isEqualTo("REDIS0010");
    assertThat(headerOfExport("valkey")).isEqualTo("REDIS0010");
    cache.client.run("HEXPIRE hash 9999 FIELDS 1 a");
    assertThat(headerOfExport("redis")).isEqualTo("REDIS0012");
    assertThat(headerOfExport("valkey")).isEqualTo("VALKEY080");
  }

  @Test
  void aFailedExportChangesNoFile() throws IOException {
    Path existing = Files.writeString(directory.resolve("dump.rdb"), "precious");
    export("dump.rdb", "").assertFails(1, "already exists");
    export("missing/dump.rdb", "").assertFails(1, "does not exist");
    export("other.rdb", " --database 1").assertFails(2, "all databases");
    cache.client.run("SET key 1", "ACL SETUSER default -scan");
    export("dump.rdb", " --overwrite").assertFails(6, "NOPERM");
    assertThat(existing).hasContent("precious");
    assertThat(directory.toFile().list()).containsExactly("dump.rdb");
  }

  @Test
  void anUnsortedScanPrintsTheKeysThatArrivedBeforeAFailure() throws IOException {
    try (var node = new AlteredServer(cache.address)) {
      node.replies.put("SCAN 0 .*", () -> List.of("1", List.of("b", "a")));
      node.replies.put("SCAN 1 .*", () -> List.of("0", List.of()));
      String scan = "cache scan --timeout 90 --endpoint " + node.address;
      assertThat(new RunningCommand(scan).assertSucceeds()).isEqualTo("a\nb\n");
      node.replies.put("SCAN 1 .*", () -> AlteredServer.UNKNOWN);
      assertThat(new RunningCommand(scan + " --unsorted").assertFails(1, "unknown command"))
          .isEqualTo("b\na\n");
    }
  }

  private RunningCommand backup(String address, String flags) throws IOException {
    return new RunningCommand(
        "backup --no-store --no-events --to "
            + directory.resolve("backup")
            + " --cache-endpoint "
            + address
            + flags);
  }

  @Test
  void aWipedCacheReplacesNeitherAnExportNorABackup() throws IOException {
    cache.client.repeat(100, "SET key# #");
    export("dump.rdb", "").assertSucceeds();
    backup(cache.address, "").assertSucceeds();
    byte[] good = Files.readAllBytes(directory.resolve("dump.rdb"));
    for (String write : List.of("FLUSHALL", "SET refilled 1")) {
      cache.client.run(write);
      export("dump.rdb", " --overwrite").assertFails(4, "was not replaced");
      backup(cache.address, "").assertFails(4, "previous backup has 100", "--allow-fewer-keys");
    }
    assertThat(directory.resolve("dump.rdb")).hasBinaryContent(good);
    assertThat(directory.resolve("backup/cache-1.rdb")).hasBinaryContent(good);
    backup(cache.address, " --allow-fewer-keys").assertSucceeds();
  }

  @Test
  void aBackupOfAClusterContinuesOnAnotherNodeInTheMiddleOfAPage() throws IOException {
    cache.client.repeat(600, "SET key# #");
    List<?> order = (List<?>) cache.client.list("SCAN", "0", "COUNT", "1000").get(1);
    cache.client.run("SELECT 2", "MSET a 1 b 2");
    export("dump.rdb", "").assertSucceeds();
    try (var stopping = new AlteredServer(cache.address);
        var loading = new AlteredServer(cache.address);
        var healthy = new AlteredServer(cache.address)) {
      List<AlteredServer> nodes = List.of(stopping, loading, healthy);
      nodes.forEach(node -> node.replies.put("INFO ring", () -> "ring_nodes:3"));
      stopping.replies.put(
          "DUMP " + order.get(400),
          () -> {
            throw new JedisConnectionException("closes the connection");
          });
      healthy.replies.put("DUMP " + order.getFirst(), () -> AlteredServer.UNKNOWN);
      loading.replies.put("SELECT .*", () -> new JedisDataException("LOADING the data"));
      String addresses = nodes.stream().map(node -> node.address).collect(joining(","));
      assertThat(backup(addresses, " --timeout 90 -o json").assertSucceeds())
          .contains("\"keys\":602");
    }
    assertThat(directory.resolve("backup/cache-1.rdb"))
        .hasSameBinaryContentAs(directory.resolve("dump.rdb"));
  }

  @Test
  void aRedisBackupDeduplicatesKeysAndReportsAKeyThatCannotBeDumped() throws IOException {
    cache.client.run("MSET a 1 b 2");
    try (var redis = new AlteredServer(cache.address)) {
      redis.replies.put("INFO server", () -> "redis_version:7.0.0");
      redis.replies.put("SCAN 0 .*", () -> List.of("1", List.of("a", "b")));
      redis.replies.put("SCAN 1 .*", () -> List.of("0", List.of("a")));
      assertThat(backup(redis.address, " -o json").assertSucceeds()).contains("\"keys\":2");
      redis.replies.put("DUMP b", () -> AlteredServer.UNKNOWN);
      backup(redis.address, "").assertFails(1, "the key \"b\"");
      redis.replies.put(
          "DUMP b",
          () -> {
            throw new JedisConnectionException("closes the connection");
          });
      // The error names the key directly after the reason, without a warning about writes.
      backup(redis.address, "").assertFails(1, "no reply from the cache", ") (at or after the key");
    }
  }
}
