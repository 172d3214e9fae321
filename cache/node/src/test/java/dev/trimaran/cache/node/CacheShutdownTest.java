package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which data a cache persists when it stops, with and without {@code SHUTDOWN}. */
final class CacheShutdownTest {

  private static final Durability SAVED =
      new Durability(false, SyncPolicy.NO, List.of(new SavePoint(3600, 1)));

  private static final String FAILED = "-ERR Errors trying to SHUTDOWN. Check logs.";

  @TempDir Path directory;

  /** A client's actions, after which the cache is closed. */
  private interface Visit {
    void by(PlainClient client, RunningCache cache) throws IOException;
  }

  private void live(Durability durability, Visit visit) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test-cache");
        RunningCache cache = RunningCache.start(disk, durability);
        PlainClient client = new PlainClient(cache.address())) {
      visit.by(client, cache);
    }
  }

  private static void ends(PlainClient client, RunningCache cache, String request)
      throws IOException {
    client.send(request);
    assertThat(cache.node().stopped()).succeedsWithin(Duration.ofSeconds(50));
  }

  @Test
  void aCleanStopSavesASnapshotWhenSavePointsAreSet() throws IOException {
    live(SAVED, (client, cache) -> client.ask("SET key value"));
    live(SAVED, (client, cache) -> assertThat(client.text("GET key")).isEqualTo("value"));
  }

  @Test
  void shutdownSavesWritesMadeDuringABackgroundSave() throws IOException {
    live(
        SAVED,
        (client, cache) -> {
          String[] requests = new String[50_000];
          for (int i = 0; i < requests.length; i++) {
            requests[i] = "SET key:" + i + " value";
          }
          client.send(requests);
          for (int i = 0; i < requests.length; i++) {
            assertThat(client.line()).isEqualTo("+OK");
          }
          client.send("BGSAVE", "SET key:0 later");
          assertThat(client.line()).isEqualTo("+Background saving started");
          assertThat(client.line()).isEqualTo("+OK");
          ends(client, cache, "SHUTDOWN");
        });
    live(SAVED, (client, cache) -> assertThat(client.text("GET key:0")).isEqualTo("later"));
  }

  @Test
  void withoutSavePointsShutdownSavesOnlyOnRequest() throws IOException {
    live(
        Durability.NONE,
        (client, cache) -> {
          client.ask("SET key value");
          ends(client, cache, "SHUTDOWN SAVE NOW");
        });
    live(
        Durability.NONE,
        (client, cache) -> {
          assertThat(client.text("GET key")).isEqualTo("value");
          client.ask("SET key later");
          ends(client, cache, "SHUTDOWN");
        });
    live(Durability.NONE, (client, cache) -> assertThat(client.text("GET key")).isEqualTo("value"));
  }

  @Test
  void shutdownNosaveDiscardsUnsavedWrites() throws IOException {
    live(
        SAVED,
        (client, cache) -> {
          client.ask("SET key value");
          ends(client, cache, "SHUTDOWN NOSAVE");
        });
    live(SAVED, (client, cache) -> assertThat(client.ask("GET key")).isEqualTo("$-1"));
  }

  @Test
  void aFailedSaveAbortsShutdownWithoutTheForceOption() throws IOException {
    live(
        SAVED,
        (client, cache) -> {
          client.ask("SET key value");
          for (int generation = 1; generation < 5; generation++) {
            Files.createDirectory(
                directory.resolve(String.format(Locale.ROOT, "cache-%016x.tmp", generation)));
          }
          assertThat(client.ask("SHUTDOWN")).isEqualTo(FAILED);
          assertThat(client.text("GET key")).isEqualTo("value");
          ends(client, cache, "SHUTDOWN FORCE");
        });
  }

  @Test
  void invalidShutdownOptionsAreRejected() throws IOException {
    live(
        SAVED,
        (client, cache) -> {
          assertThat(client.ask("SHUTDOWN SAVE NOSAVE")).isEqualTo("-ERR syntax error");
          assertThat(client.ask("SHUTDOWN ABORT NOW")).isEqualTo("-ERR syntax error");
          assertThat(client.ask("SHUTDOWN NEVER")).isEqualTo("-ERR syntax error");
          assertThat(client.ask("SHUTDOWN ABORT")).isEqualTo("-ERR No shutdown in progress.");
        });
  }
}
