package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code SAVE}, {@code BGSAVE}, {@code BGREWRITEAOF} and {@code LASTSAVE} over sockets. */
@Tag("slow")
final class SaveTest {

  private static final String BUSY = "-ERR Background save already in progress";
  private static final int KEYS = 100_000;

  @TempDir Path directory;

  private static void fill(PlainClient client) throws IOException {
    String[] requests = new String[KEYS];
    for (int i = 0; i < KEYS; i++) {
      requests[i] = "SET key:" + i + " value" + i;
    }
    client.send(requests);
    for (int i = 0; i < KEYS; i++) {
      assertThat(client.line()).isEqualTo("+OK");
    }
  }

  private static long number(PlainClient client, String request) throws IOException {
    String answer = client.ask(request);
    assertThat(answer).startsWith(":");
    return Long.parseLong(answer.substring(1));
  }

  private static void untilSaved(PlainClient client) {
    Await.until(
        "the snapshot is complete",
        () -> client.text("INFO persistence").contains("rdb_bgsave_in_progress:0"));
  }

  @Test
  void savedKeysSurviveARestart() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address());
        PlainClient other = new PlainClient(cache.address())) {
      fill(client);
      final long before = number(client, "LASTSAVE");
      client.send("SAVE", "SET key:0 later");
      assertThat(other.ask("GET key:1")).isEqualTo("$6");
      assertThat(client.line()).isEqualTo("+OK");
      assertThat(client.line()).isEqualTo("+OK");
      assertThat(number(client, "LASTSAVE")).isGreaterThanOrEqualTo(before);
      assertThat(client.text("INFO persistence"))
          .contains("rdb_last_bgsave_status:ok")
          .contains("rdb_changes_since_last_save:1\r\n");
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(number(client, "DBSIZE")).isEqualTo(KEYS);
      assertThat(client.text("GET key:0")).isEqualTo("value0");
    }
  }

  @Test
  void configGetReturnsTheDataDirectory() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      client.send("CONFIG GET dir");
      assertThat(List.of(client.line(), client.line(), client.line())).endsWith("dir");
      client.line();
      assertThat(client.line()).isEqualTo(directory.toAbsolutePath().normalize().toString());
    }
  }

  /** The snapshot's scan advances before the batch of requests has finished. */
  @Test
  void aSwapdbAtTheStartOfASnapshotSurvivesARestart() throws IOException {
    Durability logged = new Durability(true, SyncPolicy.NO, List.of());
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      client.ask("SET key value");
      client.send("BGSAVE", "SWAPDB 0 1", "PING");
      assertThat(client.line()).isEqualTo("+Background saving started");
      assertThat(client.line()).isEqualTo("+OK");
      assertThat(client.line()).isEqualTo("+PONG");
      untilSaved(client);
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(number(client, "DBSIZE")).isZero();
      assertThat(client.ask("SELECT 1")).isEqualTo("+OK");
      assertThat(client.text("GET key")).isEqualTo("value");
    }
  }

  @Test
  void onlyOneSaveRunsAtATimeAndAnotherCanBeScheduled() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      fill(client);
      // The SET is in the same pipeline, so that it runs before the scheduled snapshot starts.
      client.send(
          "BGSAVE",
          "BGSAVE",
          "SAVE",
          "BGSAVE SCHEDULE",
          "BGREWRITEAOF",
          "BGSAVE NEVER",
          "SET key:0 scheduled");
      assertThat(client.line()).isEqualTo("+Background saving started");
      assertThat(client.line()).isEqualTo(BUSY);
      assertThat(client.line()).isEqualTo(BUSY);
      assertThat(client.line()).isEqualTo("+Background saving scheduled");
      assertThat(client.line()).isEqualTo("+Background append only file rewriting scheduled");
      assertThat(client.line()).isEqualTo("-ERR syntax error");
      assertThat(client.line()).isEqualTo("+OK");
      untilSaved(client);
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.text("GET key:0")).isEqualTo("scheduled");
    }
  }

  @Test
  void saveRepliesDespiteAConcurrentFlush() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address());
        PlainClient other = new PlainClient(cache.address())) {
      fill(client);
      client.send("SAVE");
      Await.until(
          "a snapshot is in progress",
          () -> {
            boolean isSaving = other.text("INFO persistence").contains("rdb_bgsave_in_progress:1");
            if (!isSaving) {
              // The snapshot has not started yet, or is already complete.
              assertThat(client.line()).isEqualTo("+OK");
              client.send("SAVE");
            }
            return isSaving;
          });
      other.send("FLUSHALL", "SET left 1");
      assertThat(other.line()).isEqualTo("+OK");
      assertThat(other.line()).isEqualTo("+OK");
      assertThat(client.line()).isEqualTo("+OK");
      assertThat(client.ask("SAVE")).isEqualTo("+OK");
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(number(client, "DBSIZE")).isEqualTo(1);
    }
  }

  /** A different client sends the last request before the pause ends. */
  @Test
  void aSaveDelayedByClientPauseRepliesToTheRightClient() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address());
        PlainClient other = new PlainClient(cache.address())) {
      fill(client);
      assertThat(other.ask("CLIENT PAUSE 300 ALL")).isEqualTo("+OK");
      client.send("SAVE", "ECHO next");
      other.send("EXISTS key:0", "PING");
      assertThat(other.line()).isEqualTo(":1");
      assertThat(other.line()).isEqualTo("+PONG");
      assertThat(client.line()).isEqualTo("+OK");
      assertThat(client.line()).isEqualTo("$4");
      assertThat(other.ask("EXISTS key:1")).isEqualTo(":1");
    }
  }

  @Test
  void aLogAboveTheMinimumSizeIsRewrittenAutomatically() throws IOException {
    Durability logged = new Durability(true, SyncPolicy.NO, List.of());
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      String[] requests = new String[1_000];
      Arrays.fill(requests, "SET key " + "v".repeat(100));
      client.send(requests);
      for (int i = 0; i < requests.length; i++) {
        assertThat(client.line()).isEqualTo("+OK");
      }
      assertThat(client.text("INFO persistence")).contains("aof_rewrites:0\r\n");
      assertThat(client.ask("CONFIG SET auto-aof-rewrite-min-size 50kb")).isEqualTo("+OK");
      Await.until(
          "the log is rewritten",
          () -> client.text("INFO persistence").contains("aof_rewrites:1\r\n"));
      assertThat(logBytes(client)).isLessThan(1_000);
    }
  }

  /** Makes snapshots fail by creating directories at their paths. */
  private List<Path> obstacles(int first, int last) throws IOException {
    List<Path> made = new ArrayList<>();
    for (int generation = first; generation <= last; generation++) {
      String name = String.format(Locale.ROOT, "cache-%016x.tmp", generation);
      made.add(Files.createDirectory(directory.resolve(name)));
    }
    return made;
  }

  private static long logBytes(PlainClient client) throws IOException {
    Matcher size =
        Pattern.compile("aof_current_size:(\\d+)").matcher(client.text("INFO persistence"));
    assertThat(size.find()).isTrue();
    return Long.parseLong(size.group(1));
  }

  @Test
  void aFailedRewriteDoesNotResetTheReportedLogSize() throws IOException {
    Durability logged = new Durability(true, SyncPolicy.NO, List.of());
    int value = 50_000;
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("SET key " + "v".repeat(value))).isEqualTo("+OK");
      obstacles(2, 2);
      assertThat(client.ask("SAVE")).startsWith("-ERR the snapshot failed");
      assertThat(logBytes(client)).isGreaterThan(value);
      assertThat(client.ask("SET other value")).isEqualTo("+OK");
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(logBytes(client)).isGreaterThan(value);
      assertThat(client.ask("SAVE")).isEqualTo("+OK");
      assertThat(client.ask("DEL key")).isEqualTo(":1");
      assertThat(client.ask("SAVE")).isEqualTo("+OK");
      assertThat(logBytes(client)).isLessThan(1_000);
    }
  }

  /** PFCOUNT is a read command, but it modifies the value by caching the cardinality in it. */
  @Test
  void aHyperLogLogCountedDuringASnapshotSurvivesARestart() throws IOException {
    Durability logged = new Durability(true, SyncPolicy.ALWAYS, List.of());
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("PFADD visitors a b c")).isEqualTo(":1");
      client.send("BGSAVE", "PFCOUNT visitors");
      assertThat(client.line()).isEqualTo("+Background saving started");
      assertThat(client.line()).isEqualTo(":3");
      untilSaved(client);
    }
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, logged);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("PFCOUNT visitors")).isEqualTo(":3");
    }
  }

  @Test
  void writesAreRejectedWhileSnapshotsFail() throws IOException {
    Durability saved = new Durability(false, SyncPolicy.NO, List.of(new SavePoint(3600, 1)));
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, saved);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("SET key value")).isEqualTo("+OK");
      List<Path> obstacles = obstacles(1, 9);
      assertThat(client.ask("SAVE")).startsWith("-ERR the snapshot failed");
      assertThat(client.ask("SET key lost")).startsWith("-MISCONF ");
      assertThat(client.ask("PING")).startsWith("-MISCONF ");
      assertThat(client.text("GET key")).isEqualTo("value");
      assertThat(client.ask("CONFIG SET stop-writes-on-bgsave-error no")).isEqualTo("+OK");
      assertThat(client.ask("SET key risked")).isEqualTo("+OK");
      assertThat(client.ask("CONFIG SET stop-writes-on-bgsave-error yes")).isEqualTo("+OK");
      assertThat(client.ask("SET key lost")).startsWith("-MISCONF ");
      for (Path obstacle : obstacles) {
        Files.delete(obstacle);
      }
      Await.until("the snapshot is retried", () -> !client.ask("PING").startsWith("-MISCONF "));
      assertThat(client.ask("SET key safe")).isEqualTo("+OK");
    }
  }

  @Test
  void persistenceCommandsFailWithoutADataDirectory() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("SAVE")).isEqualTo("-ERR this cache has no directory to save to");
      assertThat(client.ask("CONFIG SET appendonly yes"))
          .isEqualTo(
              "-ERR CONFIG SET failed (possibly related to argument 'appendonly') - this cache was"
                  + " started without a data directory");
    }
  }
}
