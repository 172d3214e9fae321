package dev.trimaran.events.node.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventReader.AllPage;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reads on one node with real files and threads. */
final class ReaderOnFilesTest {

  private static final NodeId NODE = new NodeId(1);
  private static final EventLimits LIMITS =
      new EventLimits(1 << 20, 2 << 20, 1000, 64 << 10, 8, 1000);

  @TempDir private Path directory;

  /** Generates a new key for hashing names whenever the directory has none. */
  private int drawn;

  private static CommandResult append(NodeOnFiles running, String stream, long id, int count) {
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      events.add(
          new ProposedEvent(
              new EventId(id, i),
              "happened",
              ContentType.JSON,
              ("{\"n\":" + i + "}").getBytes(UTF_8),
              new byte[0],
              List.of("id:" + id)));
    }
    return running
        .node()
        .writer()
        .write(
            new EventCommand.Append(
                id, List.of(new StreamAppend(stream, ExpectedRevision.ANY, events)), null))
        .join();
  }

  private NodeOnFiles start(long recentBytes) throws IOException {

    RaftNodeConfig raft =
        RaftNodeConfig.of(NODE, 9, Set.of(NODE))
            .withGroup(EventNodeConfig.GROUP)
            .withRetention(Retention.KEEP)
            .withSnapshots(new SnapshotPolicy(400, Long.MAX_VALUE, 0))
            .withWal(new WalConfig(8 << 20, 1 << 20, 1, 0))
            .withLimits(
                new NodeLimits(
                    4 << 20, 1000, 1000, 5000, 5000, 4096, Await.TIMEOUT, Duration.ofSeconds(2)));
    IndexConfig index = new IndexConfig(3, 256, 1 << 16, 4, recentBytes, Hashes::stream, 8192);
    return NodeOnFiles.start(
        directory, new EventNodeConfig(raft, LIMITS, () -> new SipHash(1, drawn++), index));
  }

  /** Streams with similar names must not be mixed up. */
  @Test
  void similarAndUnusualNamesIdentifySeparateStreams() throws IOException {
    List<String> names =
        List.of(
            "order-1",
            "Order-1",
            "ORDER-1",
            "käse",
            "ka\u0308se",
            "注文-1",
            "\uD83D\uDE80",
            "a@b",
            "1@order-1",
            "$private",
            " ",
            "a/b?c#d",
            "n".repeat(64 << 10),
            "n".repeat((64 << 10) - 1));
    try (NodeOnFiles running = start(0)) {
      for (int i = 0; i < names.size(); i++) {
        append(running, names.get(i), i, i + 1);
      }
      verifyNames(running, names);
    }
    try (NodeOnFiles running = start(1 << 20)) {
      running.node().reader();
      awaitEvents(running, names.size() * (names.size() + 1L) / 2);
      verifyNames(running, names);
    }
  }

  private static void verifyNames(NodeOnFiles running, List<String> names) throws IOException {
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      List<RecordedEvent> events =
          running.node().reader().readStream(name, 0, Direction.FORWARDS, 100, 1 << 20).events();
      assertThat(events).hasSize(i + 1);
      for (RecordedEvent event : events) {
        assertThat(event.stream().equals(name)).isTrue();
        assertThat(event.event().id().high()).isEqualTo(i);
      }
      assertThat(running.node().reader().event(name, i)).isNotNull();
      assertThat(running.node().reader().event(name, i + 1)).isNull();
    }
  }

  private static void awaitEvents(NodeOnFiles running, long count) {
    Await.until("the log is replayed", () -> running.node().reader().nextPosition() >= count);
  }

  /** A reader that waits at the end of the log sees each event once, in order. */
  @ParameterizedTest
  @ValueSource(longs = {0, 4096, 64 << 20})
  void tailingReadersSeeEachEventOnce(long recentBytes) throws Exception {
    int writers = 4;
    int appends = 300;
    long expected = (long) writers * appends * 2;
    try (NodeOnFiles running = start(recentBytes);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Long>> followers = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        int page = 1 + i * 50;
        followers.add(threads.submit(() -> follow(running.node().reader(), expected, page)));
      }
      List<CompletableFuture<Void>> writing = new ArrayList<>();
      for (int i = 0; i < writers; i++) {
        int writer = i;
        writing.add(
            CompletableFuture.runAsync(
                () -> {
                  for (int n = 0; n < appends; n++) {
                    append(running, "stream-" + writer, (long) writer * appends + n, 2);
                  }
                },
                threads));
      }
      for (CompletableFuture<Void> one : writing) {
        one.get();
      }
      for (Future<Long> follower : followers) {
        assertThat(follower.get()).isEqualTo(expected);
      }
    }
  }

  private static long follow(EventReader reader, long expected, int page) throws Exception {
    long next = 0;
    while (next < expected) {
      if (!reader.awaitBeyond(next, Duration.ofSeconds(60))) {
        return next;
      }
      AllPage read = reader.readAll(next, Direction.FORWARDS, page, 1 << 16);
      for (RecordedEvent event : read.events()) {
        if (event.position() != next++) {
          return -1;
        }
      }
    }
    return next;
  }

  /**
   * The node rebuilds its index if it starts with a part missing, or with a checkpoint whose names
   * were hashed with another key.
   */
  @ParameterizedTest
  @ValueSource(strings = {"none", "one is missing", "all are missing", "one is torn", "no key"})
  @Tag("slow")
  void rebuildsTheIndexFromTheLog(String damage) throws Exception {
    int appends = 1000;
    try (NodeOnFiles running = start(0)) {
      for (int i = 0; i < appends; i++) {
        append(running, "stream-" + i % 10, i, 2);
      }
    }
    List<Path> files;
    try (Stream<Path> found = Files.walk(directory)) {
      files = found.filter(file -> file.toString().endsWith(".idx")).sorted().toList();
    }
    // The log's own files have the same extension.
    files = files.stream().filter(file -> file.toString().contains("events/index/")).toList();
    assertThat(files).hasSizeGreaterThan(3);
    switch (damage) {
      case "none" -> {}
      case "one is missing" -> Files.delete(files.get(1));
      case "all are missing" -> {
        for (Path file : files) {
          Files.delete(file);
        }
      }
      case "no key" -> {
        Path key;
        try (Stream<Path> found = Files.walk(directory)) {
          key = found.filter(file -> file.endsWith("events/names/key")).findAny().orElseThrow();
        }
        Files.delete(key);
      }
      default -> Files.write(files.get(2), new byte[] {1, 2, 3});
    }
    try (NodeOnFiles running = start(0)) {
      awaitEvents(running, appends * 2L);
      if (damage.equals(
          "one is torn")) { // A start reads no index file, so a read finds the damage.
        Await.that("the index is repaired")
            .ignoreExceptionsInstanceOf(DamagedFileException.class)
            .until(() -> follow(running.node().reader(), appends * 2L, 77) > 0);
      }
      assertThat(follow(running.node().reader(), appends * 2L, 77)).isEqualTo(appends * 2L);
      for (int i = 0; i < 10; i++) {
        assertThat(
                running
                    .node()
                    .reader()
                    .readStream("stream-" + i, 0, Direction.FORWARDS, 1000, 1 << 20)
                    .events())
            .hasSize(appends / 5);
      }
      append(running, "stream-0", appends, 1);
      assertThat(running.node().reader().nextPosition()).isEqualTo(appends * 2L + 1);
    }
  }
}
