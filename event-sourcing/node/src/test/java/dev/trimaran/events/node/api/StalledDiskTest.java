package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.index.SealedSegment;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.read.ReadCall;
import dev.trimaran.events.node.api.read.ReadOptions;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackMark;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.io.SystemClock;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a node still does while no read from its disk finishes. */
final class StalledDiskTest {

  private static final int STREAMS = 6_000;
  private static final int COLD_APPENDS = 8;

  private final StalledDisk disk = new StalledDisk();
  private ApiFixture fixture;
  private long ids;

  /** Writes several times as many rows, index blocks and events as the caches hold. */
  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture =
        new ApiFixture(
            NodeOnFiles.start(directory, ApiFixture.config(), disk::decorate),
            ApiFixture.LIMITS,
            new CallMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA), new SystemClock()));
    fixture.node().raft().readIndex().join();
    for (int first = 0; first < STREAMS; first += 500) {
      List<StreamAppend> writes =
          IntStream.range(first, first + 500)
              .mapToObj(number -> write("seat-" + number, ExpectedRevision.ANY))
              .toList();
      fixture.node().writer().write(new EventCommand.Append(0, writes, null)).join();
    }
    append(fixture.node().writer(), "hot", ExpectedRevision.ANY).join();
  }

  @AfterEach
  void stop() {
    disk.resume();
    fixture.close();
  }

  private StreamAppend write(String stream, ExpectedRevision expected) {
    var event =
        new ProposedEvent(
            new EventId(1, ++ids),
            "Held",
            ContentType.BINARY,
            new byte[50],
            new byte[0],
            List.of());
    return new StreamAppend(stream, expected, List.of(event));
  }

  private CompletableFuture<CommandResult> append(
      EventWriter writer, String stream, ExpectedRevision expected) {
    return writer.write(new EventCommand.Append(0, List.of(write(stream, expected)), null));
  }

  /** Returns streams whose rows are not in memory. While the disk is stalled, they stay so. */
  private List<String> coldStreams() throws IOException {
    List<String> cold = new ArrayList<>();
    for (int number = 0; number < STREAMS && cold.size() < COLD_APPENDS; number++) {
      String stream = "seat-" + number;
      if (MemoryOnly.attempt(() -> fixture.node().reader().state(stream)) == null) {
        cold.add(stream);
      }
    }
    assertThat(cold).hasSize(COLD_APPENDS);
    return cold;
  }

  private void awaitConcurrentReads(int count) {
    Await.until(count + " concurrent reads", () -> poolReads() >= count);
  }

  private long poolReads() {
    return disk.waiting().stream().filter(name -> name.startsWith("disk-read")).count();
  }

  private static List<Long> positions(List<CompletableFuture<CommandResult>> results) {
    return results.stream()
        .map(result -> ((CommandResult.Written) result.join()).position())
        .toList();
  }

  private boolean readsInline(String stream) {
    EventServices found = fixture.services();
    var services =
        new EventServices(
            found.reader(),
            found.links(),
            found.writer(),
            found.barrier(),
            found.cluster(),
            found.clock(),
            found.randomness(),
            found.limits(),
            found.callers(),
            found.config().withPackMark(new PackMark(5, 6)),
            found.memory());
    var options =
        new ReadOptions(
            stream, 0, Direction.FORWARDS, 10, false, false, EventFilter.ALL, 32, true, 1);
    var out = new MeteredSender<>(new SilentObserver<PackedMessages>() {}, found.memory());
    return new ReadCall(services, options, out, false, found.memory().task(0)).tryInline();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pipelinedAppendsLoadTheirRowsConcurrentlyAndKeepTheirOrder(boolean mustExist)
      throws IOException {
    EventWriter writer = fixture.services().writer();
    ExpectedRevision expected = mustExist ? ExpectedRevision.STREAM_EXISTS : ExpectedRevision.ANY;
    disk.stall();
    List<CompletableFuture<CommandResult>> results = new ArrayList<>();
    for (String stream : coldStreams()) {
      results.add(append(writer, stream, expected));
      results.add(append(writer, "hot", ExpectedRevision.ANY));
    }

    awaitConcurrentReads(COLD_APPENDS);
    assertThat(results).noneMatch(CompletableFuture::isDone);
    assertThat(readsInline("hot")).isTrue();
    disk.resume();
    assertThat(positions(results)).isSorted();
  }

  @Test
  void anAppendWhoseRowsAreInMemoryIsWrittenByItsCaller() {
    List<Thread> writers = new ArrayList<>();
    fixture.writing(writer ->
        command -> {
          writers.add(Thread.currentThread());
          return writer.write(command);
        });
    disk.stall();

    append(fixture.services().writer(), "hot", ExpectedRevision.ANY).join();

    assertThat(writers).containsExactly(Thread.currentThread());
  }

  /** A follower receives such entries, for which nothing has loaded the rows in advance. */
  @Test
  void committedEntriesLoadTheirRowsConcurrentlyAndOutsideTheRaftLoops() throws IOException {
    disk.stall();
    List<CompletableFuture<CommandResult>> results = new ArrayList<>();
    List<String> cold = coldStreams();
    long committed = fixture.node().raft().view().committed();
    for (String stream : cold) {
      results.add(append(fixture.node().writer(), stream, ExpectedRevision.exactly(0)));
      long index = committed + results.size();
      Await.until("the commit", () -> fixture.node().raft().view().committed() >= index);
    }
    awaitConcurrentReads(1);
    assertThat(readsInline("hot")).isTrue();
    assertThat(disk.waiting()).noneMatch(name -> name.endsWith("raft") || name.endsWith("apply"));

    // The entries that were committed behind the first one form a single batch.
    Await.until(
        "the first append",
        () -> {
          if (!results.getFirst().isDone() && poolReads() == 1) {
            disk.releaseWaiting();
          }
          return results.getFirst().isDone();
        });
    awaitConcurrentReads(2);
    disk.resume();
    assertThat(positions(results)).isSorted();
  }

  @Test
  void aReadThatNeedsTheDiskIsNotServedInline() throws IOException {
    disk.stall();

    assertThat(readsInline(coldStreams().getFirst())).isFalse();
    assertThat(readsInline("hot")).isTrue();
  }

  @Test
  void anAttemptReadsWhatTheOperatingSystemHasCached() throws IOException {
    Await.until(
        "the index file",
        () -> fixture.node().index().view().segmentAt(1) instanceof SealedSegment);
    MemoryOnly.Work<?, IOException> read =
        () -> fixture.node().reader().readAll(1, Direction.FORWARDS, 1, 1024).events().size();
    assertThat(read.run()).isEqualTo(1);
    assertThat(MemoryOnly.attempt(read)).isNull();

    disk.cacheFiles();

    assertThat(MemoryOnly.attempt(read)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAttemptReadsNeitherTheIndexNorTheLog(boolean isIndexCached) throws IOException {
    EventIndex index = fixture.node().index();
    Await.until("the index file", () -> index.view().segmentAt(1) instanceof SealedSegment);
    MemoryOnly.Work<?, IOException> read =
        () -> fixture.node().reader().readAll(1, Direction.FORWARDS, 1, 1024);
    if (isIndexCached) {
      read.run();
    }
    disk.stall();

    assertThat(MemoryOnly.attempt(read)).isNull();
  }
}
