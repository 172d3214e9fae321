package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the files that a cache reads at startup: users, parameters and a Redis RDB file. */
final class RestartTest {

  private static final String DUMP = "redis-7.0.15-dump.rdb";

  /** The digest of redis-server 7.0.15 for the same keys. */
  private static final String DIGEST = "32e15afb97c561b5109be5a98aa817794b21b25a";

  @TempDir Path directory;

  private interface Use {
    void by(PlainClient client) throws IOException;
  }

  private void start(boolean log, Use use) throws IOException {
    Durability kept = new Durability(log, SyncPolicy.ALWAYS, List.of(new SavePoint(3600, 1)));
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache node = RunningCache.start(disk, kept);
        PlainClient client = new PlainClient(node.address())) {
      use.by(client);
    }
  }

  private static String parameter(PlainClient client, String name) throws IOException {
    assertThat(client.ask("CONFIG GET " + name)).isEqualTo("*2");
    client.bulk(client.line());
    return client.bulk(client.line());
  }

  @Test
  void savedAclUsersSurviveARestart() throws IOException {
    start(
        false,
        client -> {
          assertThat(client.ask("ACL LOAD")).startsWith("-ERR users.acl: No such file");
          assertThat(client.ask("ACL SETUSER app on >secret ~app:* &* +@all -flushall (~x +get)"))
              .isEqualTo("+OK");
          assertThat(client.ask("ACL SETUSER off")).isEqualTo("+OK");
          assertThat(client.ask("ACL SAVE")).isEqualTo("+OK");
          assertThat(client.ask("ACL SETUSER late on nopass")).isEqualTo("+OK");
        });
    start(
        false,
        client -> {
          assertThat(client.ask("ACL USERS")).isEqualTo("*3");
          for (String name : List.of("app", "default", "off")) {
            assertThat(client.bulk(client.line())).isEqualTo(name);
          }
          assertThat(parameter(client, "aclfile")).isEqualTo(directory.resolve("users.acl") + "");
          assertThat(client.ask("PING")).isEqualTo("+PONG");
        });
    start(
        true,
        client -> {
          assertThat(client.ask("AUTH app secret")).isEqualTo("+OK");
          assertThat(client.ask("SET app:1 v")).isEqualTo("+OK");
          assertThat(client.ask("SET other v")).startsWith("-NOPERM");
          assertThat(client.ask("FLUSHALL")).startsWith("-NOPERM");
        });
  }

  @Test
  void aclLoadReplacesAllUsersUnlessTheFileIsInvalid() throws IOException {
    start(
        false,
        client -> {
          assertThat(client.ask("ACL SETUSER one on >a +@all")).isEqualTo("+OK");
          assertThat(client.ask("ACL SAVE")).isEqualTo("+OK");
          assertThat(client.ask("ACL SETUSER one nopass")).isEqualTo("+OK");
          assertThat(client.ask("ACL SETUSER two on nopass")).isEqualTo("+OK");
          assertThat(client.ask("ACL LOAD")).isEqualTo("+OK");
          assertThat(client.ask("AUTH two x")).startsWith("-WRONGPASS");
          assertThat(client.ask("AUTH one x")).startsWith("-WRONGPASS");
          Files.writeString(directory.resolve("users.acl"), "user three on\u00A0nopass\n");
          assertThat(client.ask("ACL LOAD")).contains("no-break space");
          Files.writeString(
              directory.resolve("users.acl"), "user three on\r\nuser four ~* +nope\n");
          assertThat(client.ask("ACL LOAD")).startsWith("-ERR users.acl:2: +nope: ");
          assertThat(client.ask("AUTH one a")).isEqualTo("+OK");
        });
    assertThatThrownBy(() -> start(false, client -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("users.acl:2")
        .hasMessageContaining("correct the line");
  }

  @ParameterizedTest
  @CsvSource({
    "maxmemory, 50mb, 52428800",
    "maxmemory-policy, allkeys-lru, allkeys-lru",
    "save, '\"900 1 300 10\"', 900 1 300 10",
    "requirepass, '\"a b\\\"c\"', 'a b\"c'",
    "appendonly, yes, yes",
    "notify-keyspace-events, Ex, xE",
    "client-output-buffer-limit, '\"normal 10mb 0 0\"', "
        + "normal 10485760 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60",
  })
  void rewrittenParametersSurviveARestart(String name, String value, String expected)
      throws IOException {
    start(
        false,
        client -> {
          assertThat(client.ask("CONFIG SET " + name + " " + value)).isEqualTo("+OK");
          assertThat(client.ask("CONFIG SET slowlog-max-len 7")).isEqualTo("+OK");
          assertThat(client.ask("CONFIG REWRITE")).isEqualTo("+OK");
        });
    start(
        false,
        client -> {
          if (name.equals("requirepass")) {
            assertThat(client.ask("AUTH " + value)).isEqualTo("+OK");
          }
          assertThat(parameter(client, name)).isEqualTo(expected);
          assertThat(parameter(client, "slowlog-max-len")).isEqualTo("7");
          assertThat(parameter(client, "hz")).isEqualTo("10");
        });
  }

  @Test
  @Tag("slow")
  void dbfilenameNamesTheLatestSnapshot() throws IOException {
    start(
        false,
        client -> {
          client.ask("SET k v");
          assertThat(client.ask("SAVE")).isEqualTo("+OK");
          Path backup = Path.of(parameter(client, "dir"), parameter(client, "dbfilename"));
          Files.copy(backup, directory.resolve("copy"));
        });
    try (var files = Files.list(directory)) {
      for (Path each : files.filter(file -> !file.endsWith("copy")).toList()) {
        Files.delete(each);
      }
    }
    Files.move(directory.resolve("copy"), directory.resolve("dump.rdb"));
    start(false, client -> assertThat(client.text("GET k")).isEqualTo("v"));
  }

  private static byte[] dump() throws IOException {
    try (InputStream in = RestartTest.class.getResourceAsStream("/" + DUMP)) {
      return in.readAllBytes();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEmptyCacheImportsAnRdbFileAtStartup(boolean log) throws IOException {
    Files.write(directory.resolve("dump.rdb"), dump());
    start(
        log,
        client -> {
          assertThat(client.ask("CONFIG GET dir")).isEqualTo("*2");
          client.bulk(client.line());
          client.bulk(client.line());
          assertThat(client.ask("DEBUG DIGEST")).isEqualTo("+" + DIGEST);
          assertThat(client.ask("PEXPIRETIME later")).isEqualTo(":4102444800000");
          assertThat(client.ask("DEL text")).isEqualTo(":1");
        });
    start(log, client -> assertThat(client.ask("EXISTS text number")).isEqualTo(":1"));
  }

  @Test
  void keysImportedFromAnRdbFileKeepTheirIdleTime() throws IOException {
    // "REDIS0010", idle for 1,000 s, a = x, b = x, the end, and a checksum of 0, which means none.
    String file = "524544495330303130 f843e8 0001610178 0001620178 ff 0000000000000000";
    Files.write(directory.resolve("dump.rdb"), HexFormat.of().parseHex(file.replace(" ", "")));
    start(
        false,
        client -> {
          assertThat(client.ask("OBJECT IDLETIME a")).matches(":10\\d\\d");
          assertThat(client.ask("OBJECT IDLETIME b")).matches(":\\d\\d?");
        });
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, true"})
  @Tag("slow")
  void aStreamAndItsConsumerGroupsSurviveARestart(boolean log, boolean snapshot)
      throws IOException {
    List<List<String>> states = new ArrayList<>();
    start(
        log,
        client -> {
          client.ask("CONFIG SET stream-node-max-entries 4");
          client.ask("XGROUP CREATE s g $ MKSTREAM");
          client.ask("XGROUP CREATE empty g $ MKSTREAM");
          for (int i = 0; i < 30; i++) {
            client.text("XADD s MAXLEN ~ 10 * n " + i);
          }
          lines(client, "XREADGROUP GROUP g ann COUNT 5 STREAMS s >");
          if (snapshot) {
            assertThat(client.ask("SAVE")).isEqualTo("+OK");
          }
          lines(client, "XREADGROUP GROUP g ann COUNT 3 STREAMS s 0");
          lines(client, "XAUTOCLAIM s g bob 0 0 COUNT 2");
          states.add(streams(client));
        });
    start(log, client -> states.add(streams(client)));
    assertThat(states.getLast()).isEqualTo(states.getFirst()).contains("ann", "bob", ":3", "29");
  }

  /**
   * Describes the stream, omitting chunk boundaries and last-seen times, which replay may change.
   */
  private static List<String> streams(PlainClient client) throws IOException {
    List<String> lines = lines(client, "XINFO STREAM s FULL COUNT 0");
    lines.addAll(lines(client, "XINFO GROUPS empty"));
    for (int i = 1; i < lines.size(); i++) {
      if (lines.get(i - 1).matches("seen-time|active-time|radix-tree-.*")) {
        lines.set(i, "");
      }
    }
    return lines;
  }

  private static List<String> lines(PlainClient client, String request) throws IOException {
    List<String> lines = new ArrayList<>();
    client.send(request);
    for (String line = client.ask("PING"); !line.equals("+PONG"); line = client.line()) {
      lines.add(line);
    }
    return lines;
  }

  /** The export that {@code redis-cli --rdb} requests. */
  @Test
  void syncExportsAllKeysAndFunctionsAsAnRdbFile() throws IOException {
    Files.write(directory.resolve("dump.rdb"), dump());
    byte[][] copy = new byte[1][];
    start(
        false,
        client -> {
          assertThat(client.ask("SYNC")).startsWith("-ERR replicas are not supported");
          assertThat(client.ask("REPLCONF capa eof")).startsWith("-ERR replicas");
          client.send(
              "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('one', function()"
                  + " return 1 end)\"");
          assertThat(client.bulk(client.line())).isEqualTo("lib");
          assertThat(client.ask("REPLCONF rdb-only 1")).isEqualTo("+OK");
          String length = client.ask("SYNC");
          client.send("PING");
          copy[0] = client.bulk(length).getBytes(ISO_8859_1);
        });
    Files.write(directory.resolve("dump.rdb"), copy[0]);
    start(
        false,
        client -> {
          assertThat(client.ask("DEBUG DIGEST")).isEqualTo("+" + DIGEST);
          assertThat(client.ask("FCALL one 0")).isEqualTo(":1");
        });
  }

  @Test
  void aCorruptRdbFileIsRejected() throws IOException {
    byte[] whole = dump();
    byte[] flipped = whole.clone();
    flipped[whole.length / 2] ^= 1;
    for (byte[] damaged :
        List.of(flipped, Arrays.copyOf(whole, 20), Arrays.copyOf(whole, whole.length - 9))) {
      Files.write(directory.resolve("dump.rdb"), damaged);
      assertThatThrownBy(() -> start(false, client -> {}))
          .as("%d bytes", damaged.length)
          .hasMessageContaining("dump.rdb cannot be read at offset ");
    }
  }
}
