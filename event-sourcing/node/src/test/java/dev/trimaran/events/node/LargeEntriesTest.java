package dev.trimaran.events.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests small reads inside a log entry of 4 MB. */
@Tag("slow")
class LargeEntriesTest {

  private static final int EVENTS = 20_000;

  private static final NodeId ONE = new NodeId(1);

  @TempDir private Path directory;
  private long ids;

  private ProposedEvent event(String type, byte[] data, String... tags) {
    return new ProposedEvent(
        new EventId(1, ++ids), type, ContentType.JSON, data, new byte[0], List.of(tags));
  }

  private static EventCommand append(String stream, ProposedEvent... events) {
    return new EventCommand.Append(
        0, List.of(new StreamAppend(stream, ExpectedRevision.ANY, List.of(events))), null);
  }

  private static void write(EventNode node, EventCommand command) {
    assertThat(node.writer().write(command).join()).isInstanceOf(CommandResult.Written.class);
  }

  private NodeOnFiles running;
  private EventNode node;

  private static byte[] data(long number) {
    return ("<" + number + ">" + "x".repeat(170)).getBytes(UTF_8);
  }

  @BeforeEach
  void start() throws IOException {
    open();
    write(
        node,
        append(
            "a",
            IntStream.range(0, EVENTS)
                .mapToObj(i -> event("t", data(i)))
                .toArray(ProposedEvent[]::new)));
  }

  private void open() throws IOException {
    RaftNodeConfig raft = RaftNodeConfig.of(ONE, 9, Set.of(ONE));
    var wal = new WalConfig(12 << 20, 1 << 20, 0, raft.wal().lowWaterBytes());
    var limits = new EventLimits(5 << 20, 6 << 20, EVENTS, 100, 1, EVENTS);
    running = NodeOnFiles.start(directory, EventNodeConfig.of(raft.withWal(wal), limits));
    node = running.node();
  }

  @AfterEach
  void stop() {
    running.close();
  }

  @Test
  void readingAPageDoesNotNeedMemoryForTheWholeEntry() throws IOException {
    readInPages();
    node.index().evictRecent(Long.MAX_VALUE);
    readInPages();
  }

  private void readInPages() throws IOException {
    for (Direction direction : Direction.values()) {
      int step = direction == Direction.FORWARDS ? 1 : -1;
      long next = step > 0 ? 0 : EVENTS - 1;
      while (next >= 0 && next < EVENTS) {
        long first = next;
        var page =
            ReadMeter.scope(300 << 10, _ -> false)
                .call(() ->
                    node.reader().readStream("a", first, direction, EVENTS, 64 << 10).events());
        assertThat(page).isNotEmpty();
        for (RecordedEvent event : page) {
          assertThat(event.event().data()).isEqualTo(data(next));
          next += step;
        }
      }
    }
  }

  @Test
  void aLaterReadVerifiesOnlyItsOwnBlocks() throws IOException {
    node.index().evictRecent(Long.MAX_VALUE);
    assertThat(node.reader().event("a", 0)).isNotNull();
    damage("<10000>");

    assertThat(node.reader().event("a", EVENTS - 1)).isNotNull();
    assertThatThrownBy(() -> node.reader().event("a", 10_000))
        .isInstanceOf(DamagedFileException.class);
  }

  @Test
  void theFirstReadVerifiesTheWholeEntry() throws IOException {
    node.index().evictRecent(Long.MAX_VALUE);
    damage("<10000>");

    assertThatThrownBy(() -> node.reader().event("a", 0)).isInstanceOf(DamagedFileException.class);
  }

  @Test
  void aScavengeRewritesLargeEntriesThatHaveBeenRead() throws IOException {
    node.index().evictRecent(Long.MAX_VALUE);
    assertThat(node.reader().event("a", 15_000)).isNotNull();
    write(node, append("$$a", event("$metadata", "{\"$tb\":5000}".getBytes(UTF_8))));
    for (int i = 0; i < 3; i++) {
      write(node, append("b", event("t", new byte[5 << 20])));
    }
    write(node, append(ScavengePoint.STREAM, event(ScavengePoint.BEGIN, new byte[0])));
    Await.until(
        "the events are removed",
        () -> node.reader().readAll(0, Direction.FORWARDS, 1, 1).events().isEmpty());

    assertThat(stored("a", 15_000)).isEqualTo(data(15_000));
    stop();
    open();
    node.raft().readIndex().join();
    node.index().evictRecent(Long.MAX_VALUE);
    assertThat(stored("a", 5000)).isEqualTo(data(5000));
    assertThat(stored("b", 0)).hasSize(5 << 20);
  }

  private byte[] stored(String stream, long revision) throws IOException {
    return Objects.requireNonNull(node.reader().event(stream, revision)).event().data();
  }

  private void damage(String text) throws IOException {
    try (var files = Files.walk(directory)) {
      Path log =
          files.filter(file -> file.toString().endsWith(".wal")).sorted().findFirst().orElseThrow();
      try (var file = new RandomAccessFile(log.toFile(), "rw")) {
        byte[] start = new byte[3 << 20];
        file.readFully(start);
        file.seek(new String(start, ISO_8859_1).indexOf(text));
        file.write('?');
      }
    }
  }

  @Test
  void idleCachesShrinkWhenOtherWorkNeedsTheMemory() {
    MemoryPool caches = node.memory().pool(Purpose.EVENT_CACHES);
    assertThat(caches.usedBytes()).isGreaterThan(3 << 20);

    try (Reservation other = node.memory().pool(Purpose.KV_CALLS).newReservation()) {
      other.set(node.memory().limitBytes(Purpose.Kind.WORK));
      Await.until("the caches have shrunk", () -> caches.usedBytes() < 100_000);
    }
  }
}
