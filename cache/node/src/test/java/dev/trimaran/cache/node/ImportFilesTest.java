package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.cluster.RunningCluster;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports files at startup. Redis 8.8 and Valkey 9.1 wrote those in {@code resources/import}. Each
 * snapshot has seven keys, and the TTLs of two have passed. The log continues with {@code SET text
 * after}, a {@code PEXPIREAT} that saves one of those two keys, and a transaction that appends to
 * the list.
 */
final class ImportFilesTest {

  private static final Path FILES = Path.of("src", "test", "resources", "import");
  private static final String DUMP = "dump.rdb";
  private static final String LOG = "appendonlydir";
  private static final String COMMANDS = LOG + "/appendonly.aof.2.incr.aof";
  private static final String MANIFEST = LOG + "/appendonly.aof.manifest";

  @TempDir Path directory;

  private interface Check {
    void run(PlainClient client) throws IOException;
  }

  private static void copy(String server, String name, Path to) throws IOException {
    Path from = FILES.resolve(server);
    try (Stream<Path> files = Files.walk(from.resolve(name))) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  private static Durability durability(boolean appendOnly) {
    return new Durability(appendOnly, SyncPolicy.ALWAYS, List.of());
  }

  private void start(boolean appendOnly, Check check) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, durability(appendOnly));
        PlainClient client = new PlainClient(cache.address())) {
      check.run(client);
    }
  }

  private void assertRejected(String... parts) {
    assertThatThrownBy(() -> start(false, client -> {})).hasMessageContainingAll(parts);
  }

  private static void checkCommonKeys(PlainClient client) throws IOException {
    assertThat(client.ask("SISMEMBER set a")).isEqualTo(":1");
    assertThat(client.ask("HPEXPIRETIME hash FIELDS 2 a b")).isEqualTo("*2");
    assertThat(List.of(client.line(), client.line())).containsExactly(":4102444800000", ":-1");
    assertThat(client.ask("XACK stream group 1-1 2-1")).isEqualTo(":1");
    assertThat(client.ask("EXISTS expired")).isEqualTo(":0");
  }

  private static void checkLog(PlainClient client) throws IOException {
    assertThat(client.text("GET text")).isEqualTo("after");
    assertThat(client.ask("PEXPIRETIME extended")).isEqualTo(":4102444800000");
    assertThat(client.ask("LLEN list")).isEqualTo(":4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-8.8", "valkey-9.1"})
  void aSnapshotIsImported(String server) throws IOException {
    copy(server, DUMP, directory);
    start(
        false,
        client -> {
          checkCommonKeys(client);
          assertThat(client.ask("DBSIZE")).isEqualTo(":5");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis-8.8", "valkey-9.1"})
  void theLogTakesPrecedenceAndIsImportedOnlyOnce(String server) throws IOException {
    copy(server, DUMP, directory);
    copy(server, LOG, directory);
    assertRejected("either may be newer");
    start(
        true,
        client -> {
          checkCommonKeys(client);
          checkLog(client);
          assertThat(client.ask("DEL set")).isEqualTo(":1");
        });
    start(
        true,
        client -> {
          checkLog(client);
          assertThat(client.ask("EXISTS set")).isEqualTo(":0");
        });
  }

  @Test
  @Tag("slow")
  void theFirstNodeOfAClusterImportsTheLog() throws IOException {
    copy("valkey-9.1", LOG, Files.createDirectory(directory.resolve("n1")));
    try (RunningCluster cluster =
            new RunningCluster(256, directory, durability(true)).start(1, 2, 3);
        PlainClient client = new PlainClient(cluster.plain(2))) {
      checkCommonKeys(client);
      checkLog(client);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "dump.rdb, 200, unexpected end of file",
    "appendonlydir/appendonly.aof.2.base.rdb, 100, unexpected end of file",
    "appendonlydir/appendonly.aof.2.incr.aof, 40, unexpected end of file",
    "appendonlydir/appendonly.aof.2.incr.aof, 189, in a transaction"
  })
  void aTruncatedFileIsRejectedWithTheOffset(String name, int size, String reason)
      throws IOException {
    copy("redis-8.8", name.split("/", -1)[0], directory);
    Path file = directory.resolve(name);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), size));
    assertRejected(name + " cannot be read at offset ", reason);
  }

  @Test
  void aChangedValueFailsTheChecksumAndTheFailedImportLeavesNothing() throws IOException {
    copy("valkey-9.1", DUMP, directory);
    String intact = Files.readString(directory.resolve(DUMP), ISO_8859_1);
    Files.writeString(directory.resolve(DUMP), intact.replace("before", "BEFORE"), ISO_8859_1);
    assertThatThrownBy(() -> start(true, client -> {}))
        .hasMessageContainingAll("offset " + intact.length(), "checksum");
    Files.writeString(directory.resolve(DUMP), intact, ISO_8859_1);
    start(true, client -> assertThat(client.text("GET text")).isEqualTo("before"));
  }

  @Test
  void anIncompleteLogDirectoryIsRejected() throws IOException {
    copy("redis-8.8", LOG, directory);
    Files.delete(directory.resolve(COMMANDS));
    assertRejected("appendonly.aof.2.incr.aof is missing");
    Files.delete(directory.resolve(MANIFEST));
    assertRejected("must contain one .manifest file");
  }

  @Test
  void anUnknownCommandInTheLogIsRejectedWithItsOffset() throws IOException {
    copy("redis-8.8", LOG, directory);
    long size = Files.size(directory.resolve(COMMANDS));
    Files.writeString(
        directory.resolve(COMMANDS),
        "*2\r\n$6\r\nSADDEX\r\n$1\r\ns\r\n",
        StandardOpenOption.APPEND);
    assertRejected("offset " + size, "SADDEX", "BGREWRITEAOF");
  }

  @Test
  void aNewerFormatIsNotReportedAsCorrupt() throws IOException {
    Files.writeString(directory.resolve(DUMP), "REDIS0042(");
    assertRejected("unsupported type 40 of RDB version 42");
    // Redis defines this type code, but it would mean a different type in Valkey.
    Files.writeString(directory.resolve(DUMP), "VALKEY081\u0018");
    assertRejected("unsupported type 24 of RDB version 81");
  }

  @ParameterizedTest
  @ValueSource(strings = {"REDIS0015", "VALKEY081"})
  void aNewerFormatWithKnownTypesIsRead(String header) throws IOException {
    Files.writeString(directory.resolve(DUMP), header);
    // The string a = x, and no checksum.
    byte[] keys = HexFormat.of().parseHex("0001610178ff0000000000000000");
    Files.write(directory.resolve(DUMP), keys, StandardOpenOption.APPEND);
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, Optional.empty());
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.text("GET a")).isEqualTo("x");
    }
  }

  /** Writes a snapshot without a checksum. */
  private void writeSnapshot(String name, String header, String hex) throws IOException {
    Files.writeString(directory.resolve(name), header);
    byte[] sections = HexFormat.of().parseHex(hex.replace(" ", "") + "ff0000000000000000");
    Files.write(directory.resolve(name), sections, StandardOpenOption.APPEND);
  }

  @Test
  void compactHashesAndKeysThatAreProtectedFromEvictionAreImported() throws IOException {
    String values = "0e0e000000030005018178020701ff"; // The template ID 5, x and 7.
    writeSnapshot(
        DUMP,
        "REDIS0017",
        "f2 04 01 0163 f2 05 02 0161 0162"
            + (" 1d 0131 00 0d0d0000000200816102816202ff " + values)
            + (" 1e 0132 " + values)
            + " 1f 0133 01 02 0161 0162 0178 c007"
            + " fc 00d8c32cbb030000 f1 20 0134 05 0178 c007");
    start(
        false,
        client -> {
          for (String key : List.of("1", "2", "3", "4")) {
            assertThat(client.text("HGET " + key + " a")).isEqualTo("x");
            assertThat(client.text("HGET " + key + " b")).isEqualTo("7");
          }
          assertThat(client.ask("PEXPIRETIME 4")).isEqualTo(":4102444800000");
        });
  }

  @Test
  void aCompactHashWithoutItsTemplateIsRejected() throws IOException {
    writeSnapshot(DUMP, "REDIS0017", "20 0134 05 0178");
    assertRejected("the template 5 of a compact hash is missing");
  }

  @ParameterizedTest
  @CsvSource({
    "REDIS0017, 21 016b 08 020000, Roaring bitmap",
    "REDIS0017, 22 016b 00d8c32cbb030000 0c0c00000002008161020001ff, set with member TTLs",
    "REDIS0017, 23 016b 00d8c32cbb030000 02 01 0161 00 0162, set with member TTLs",
    "REDIS0017, 24 016b 81000003bb2cc3d800, GCRA rate limiter",
    "VALKEY081, 17 016b 01 022f61 01 0166 0176, path hash"
  })
  void anUnsupportedTypeIsNamedAndCanBeSkipped(String header, String key, String feature)
      throws IOException {
    writeSnapshot(DUMP, header, key + " 00 0161 0178");
    assertRejected(feature + " (1 in total: 'k')", "--cache-import-skip-unsupported");
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.startSkippingUnsupported(disk);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
      assertThat(client.text("GET a")).isEqualTo("x");
    }
  }

  @Test
  void aLogDoesNotRecreateAPartOfASkippedSet() throws IOException {
    String log = "appendonly.aof";
    writeSnapshot(log, "REDIS0017", "23 016b 00d8c32cbb030000 01 01 0161");
    Files.writeString(
        directory.resolve(log),
        "*3\r\n$4\r\nSADD\r\n$1\r\nk\r\n$1\r\nb\r\n",
        StandardOpenOption.APPEND);
    try (FileDisk disk = FileDisk.open(directory, "test")) {
      assertThatThrownBy(() -> RunningCache.startSkippingUnsupported(disk).close())
          .hasMessageContainingAll("set with member TTLs", "BGREWRITEAOF");
    }
  }

  @Test
  void anAclFileWithRolesIsRejectedByNamingThem() throws IOException {
    Files.writeString(directory.resolve("users.acl"), "role reader ~* +@read\n");
    assertRejected("users.acl:1: Roles are not supported");
  }

  @Test
  void moduleDataFailsTheImportUnlessSkippingIsEnabled() throws IOException {
    // The key "doc" of the module type ReJSON-RL with one string, then a = x, and no checksum.
    String file =
        "524544495330303132 07 03646f63 8145e25238df912c03 05027b7d 00 0001610178 ff 0000000000000000";
    Files.write(directory.resolve(DUMP), HexFormat.of().parseHex(file.replace(" ", "")));
    assertRejected("module type ReJSON-RL (1 in total: 'doc')", "--cache-import-skip-unsupported");
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.startSkippingUnsupported(disk);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
      assertThat(client.text("GET a")).isEqualTo("x");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {DUMP, LOG})
  void importedDataIsSavedWithoutAnyWrite(String name) throws IOException {
    copy("redis-8.8", name, directory);
    try (FileDisk disk = FileDisk.open(directory, "test")) {
      RunningCache.start(disk, new Durability(false, SyncPolicy.NO, SavePoint.parse("3600 1")))
          .close();
    }
    Files.move(directory.resolve(name), directory.resolve("removed"));
    start(false, ImportFilesTest::checkCommonKeys);
  }
}
