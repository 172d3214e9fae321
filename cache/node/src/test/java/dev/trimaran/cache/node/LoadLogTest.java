package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code DEBUG LOADAOF}: the append log is read again while the node runs. */
final class LoadLogTest {

  @TempDir Path directory;

  private static RunningCache start(FileDisk disk, boolean appendOnly) throws IOException {
    return RunningCache.start(disk, new Durability(appendOnly, SyncPolicy.NO, List.of()));
  }

  /** The latest file of a kind, which is in use. */
  private Path latest(String kind) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(kind))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  private void cut(String kind, long size) throws IOException {
    try (FileChannel file = FileChannel.open(latest(kind), StandardOpenOption.WRITE)) {
      file.truncate(size);
    }
  }

  @Test
  void reloadingTheLogPreservesKeysAndBlockedClients() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache node = start(disk, true);
        PlainClient client = new PlainClient(node.address());
        PlainClient waiting = new PlainClient(node.address())) {
      waiting.send("BLPOP list 0");
      client.ask("SET text 1");
      client.ask("SET mortal x EX 1000");
      client.ask("SOFTEXPIRE mortal 500000");
      client.ask("SADD set a b c");
      client.ask("SELECT 3");
      client.ask("ZADD ranks 1.5 a");
      client.ask("RPUSH list in-another-database");
      // The log creates and deletes this list. Replay must not serve it to a blocked client.
      client.ask("SELECT 0");
      client.ask("RPUSH list first second");
      assertThat(Stream.generate(() -> line(waiting)).limit(5)).endsWith("first");
      client.ask("DEL list");
      client.ask("INCR short");
      client.ask("PEXPIRE short 1");
      client.ask("BLPOP nothing 0.05");
      client.ask("SET short 41");
      client.ask("INCR short");
      String before = client.ask("DEBUG DIGEST");
      waiting.send("BLPOP list 0");
      assertThat(client.ask("DEBUG LOADAOF")).isEqualTo("+OK");
      assertThat(client.ask("DEBUG DIGEST")).isEqualTo(before);
      assertThat(client.text("GET short")).isEqualTo("42");
      assertThat(client.ask("INCR text")).isEqualTo(":2");
      assertThat(client.ask("SOFTTTL mortal")).startsWith(":4");
      assertThat(client.ask("DEBUG LOADAOF whatever")).isEqualTo("+OK");
      assertThat(client.text("GET text")).isEqualTo("2");
      client.send("BGSAVE", "DEBUG LOADAOF", "GET text");
      assertThat(Stream.generate(() -> line(client)).limit(4))
          .containsExactly("+Background saving started", "+OK", "$1", "2");
      client.ask("RPUSH list third");
      assertThat(Stream.generate(() -> line(waiting)).limit(5))
          .containsExactly("*2", "$4", "list", "$5", "third");
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache node = start(disk, true);
        PlainClient client = new PlainClient(node.address())) {
      assertThat(client.text("GET text")).isEqualTo("2");
      assertThat(client.ask("DBSIZE")).isEqualTo(":4");
    }
  }

  @Test
  void reloadingDropsKeysThatAreMissingFromTheLog() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache node = start(disk, true);
        PlainClient client = new PlainClient(node.address())) {
      client.ask("SET first 1");
      client.ask("DEBUG LOADAOF");
      long first = Files.size(latest(".log"));
      client.ask("SET second 2");
      client.ask("DEBUG LOADAOF");
      assertThat(client.ask("DBSIZE")).isEqualTo(":2");
      cut(".log", first);
      client.send("WATCH second", "MULTI", "PING", "DEBUG LOADAOF", "EXEC");
      assertThat(Stream.of(1, 2, 3, 4, 5, 6, 7).map(_ -> line(client)))
          .endsWith("*2", "+PONG", "-ERR DEBUG LOADAOF is not allowed in transactions");
      client.ask("WATCH second");
      assertThat(client.ask("DEBUG LOADAOF")).isEqualTo("+OK");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
      client.send("MULTI", "PING", "EXEC");
      assertThat(Stream.of(1, 2, 3).map(_ -> line(client))).endsWith("*-1");
    }
  }

  private static String line(PlainClient client) {
    try {
      return client.line();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("slow")
  void reloadingFromADamagedSnapshotFailsAndKeepsAllKeys() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache node = start(disk, true);
        PlainClient client = new PlainClient(node.address())) {
      client.ask("SET first 1");
      assertThat(client.ask("SAVE")).isEqualTo("+OK");
      cut(".snapshot", Files.size(latest(".snapshot")) - 1);
      assertThat(client.ask("SET second 2")).isEqualTo("+OK");
      assertThat(client.ask("DEBUG LOADAOF"))
          .startsWith("-ERR the append-only log cannot be read, and no keys were changed: ");
      assertThat(client.ask("DBSIZE")).isEqualTo(":2");
    }
  }

  @Test
  void reloadingFailsWhileTheLogIsDisabled() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache node = start(disk, false);
        PlainClient client = new PlainClient(node.address())) {
      client.ask("SET first 1");
      assertThat(client.ask("DEBUG LOADAOF")).startsWith("-ERR the append-only log is disabled");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
      assertThat(client.ask("CONFIG SET appendonly yes")).isEqualTo("+OK");
      assertThat(client.ask("DEBUG LOADAOF")).isEqualTo("+OK");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
      assertThat(client.ask("CONFIG SET appendonly no")).isEqualTo("+OK");
      assertThat(client.ask("DEBUG LOADAOF")).startsWith("-ERR the append-only log is disabled");
    }
  }
}
