package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node serves clients during a snapshot, on the real event loop. */
@Tag("slow")
final class BackgroundSaveTest {

  private static final String PROCESSED = "current_save_keys_processed:";

  @TempDir Path directory;

  private static void loop(PlainClient client, int times, String arguments) throws IOException {
    String script = "for i=1," + times + " do redis.call(" + arguments + ") end";
    assertThat(client.ask("EVAL \"" + script + "\" 0")).isEqualTo("$-1");
  }

  @Test
  void aRequestThatArrivesDuringASnapshotIsAnsweredAfterAFewSlices() throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache node = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(node.address())) {
      // The file is too small to fill the queue of the disk, which would also interrupt the scan.
      int keys = 100_000;
      loop(client, keys, "'SET',i,''");
      // The node reads 64 KiB at a time, so INFO is still in the socket when the snapshot starts.
      String filler = "EXISTS " + "x".repeat(35_000);
      client.send("BGSAVE", filler, filler, "INFO persistence");
      assertThat(List.of(client.line(), client.line(), client.line()))
          .containsExactly("+Background saving started", ":0", ":0");

      List<String> info = client.bulk(client.line()).lines().toList();
      assertThat(info).contains("rdb_bgsave_in_progress:1");
      String processed =
          info.stream().filter(line -> line.startsWith(PROCESSED)).toList().getFirst();
      assertThat(Integer.parseInt(processed.substring(PROCESSED.length()))).isBetween(1, keys / 2);
    }
  }

  /** With filler, some slices have been written before the values change. */
  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void largeValuesAreSavedAsTheyWereWhenTheSnapshotStarted(int fillers) throws IOException {
    String digest;
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache node = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(node.address())) {
      for (String arguments :
          List.of(
              "'RPUSH','l',i",
              "'SADD','set','m'..i",
              "'ZADD','z',i,'m'..i",
              "'HSET','h',i,i",
              "'XADD','s',i..'-1','f',i")) {
        loop(client, 40_000, arguments);
      }
      assertThat(client.ask("EXPIRE z 9000")).isEqualTo(":1");
      digest = client.ask("DEBUG DIGEST");

      List<String> requests = new ArrayList<>(List.of("BGSAVE"));
      requests.addAll(Collections.nCopies(fillers, "EXISTS " + "x".repeat(35_000)));
      requests.addAll(
          List.of(
              "LSET l 39000 new",
              "LPUSH l new",
              "RENAME set other",
              "SREM other m39000",
              "ZADD z 0 m39000",
              "PERSIST z",
              "HINCRBY h 39000 1",
              "DEL h",
              "XDEL s 39000-1"));
      client.send(requests.toArray(String[]::new));
      for (String request : requests) {
        assertThat(client.line()).as(request).doesNotStartWith("-");
      }
      Await.until(
          "the snapshot has ended",
          () -> client.text("INFO persistence").contains("rdb_bgsave_in_progress:0"));
      assertThat(client.ask("DEBUG DIGEST")).isNotEqualTo(digest);
    }
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache node = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(node.address())) {
      assertThat(client.ask("DEBUG DIGEST")).isEqualTo(digest);
    }
  }
}
