package dev.trimaran.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running node rebuilds a corrupt index file, after which reads succeed again. */
@Tag("slow")
class IndexRepairTest {

  private static final int SEGMENT_EVENTS = 64;
  private static final int FULL_SEGMENTS = 5;

  @TempDir private Path directory = Path.of("");

  private static EventNodeConfig config(NodeId id) {
    EventNodeConfig defaults = EventNodeConfig.of(RaftNodeConfig.of(id, 9, Set.of(id)));
    // Without a cache each read goes to the files.
    var index = new IndexConfig(9, SEGMENT_EVENTS, 0, 4, 0, Hashes::stream, 8192);
    return new EventNodeConfig(defaults.raft(), defaults.limits(), defaults.hash(), index);
  }

  private static void write(EventNode node) {
    for (int i = 0; i < FULL_SEGMENTS * SEGMENT_EVENTS + 10; i++) {
      ProposedEvent event =
          new ProposedEvent(
              new EventId(3, i),
              "t" + i % 5,
              ContentType.BINARY,
              new byte[i],
              new byte[0],
              List.of());
      var stream = new StreamAppend("s-" + i % 7, new ExpectedRevision.Any(), List.of(event));
      assertThat(node.writer().write(new EventCommand.Append(i, List.of(stream), null)).join())
          .isInstanceOf(CommandResult.Written.class);
    }
  }

  /** Returns all events, stream by stream. */
  private static List<RecordedEvent> all(EventNode node) throws IOException {
    List<RecordedEvent> all = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      all.addAll(node.reader().readStream("s-" + i, 0, Direction.FORWARDS, 1000, 1 << 26).events());
    }
    return all;
  }

  private List<Path> files() throws IOException {
    return LiveFiles.below(directory).keySet().stream()
        .filter(file -> file.toString().endsWith(".idx"))
        .toList();
  }

  /** Flips a bit in the first block, which holds the index entries of streams. */
  private static void flip(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      int read = channel.read(one, 40);
      assertThat(read).isEqualTo(1);
      one.put(0, (byte) (one.get(0) ^ 4)).rewind();
      assertThat(channel.write(one, 40)).isEqualTo(1);
    }
  }

  @Test
  void rebuildsACorruptSegmentWhileTheNodeRuns() throws Exception {
    try (var running = NodeOnFiles.start(directory, config(new NodeId(1)))) {
      EventNode node = running.node();
      write(node);
      Await.until("the full segments are sealed", () -> files().size() >= FULL_SEGMENTS);
      List<RecordedEvent> expected = all(node);
      assertThat(expected).hasSize(FULL_SEGMENTS * SEGMENT_EVENTS + 10);
      List<Path> damaged = new ArrayList<>(List.of(files().get(1), files().get(3)));
      for (Path file : damaged) {
        flip(file);
      }
      assertThatThrownBy(() -> all(node)).isInstanceOf(DamagedFileException.class);
      List<RecordedEvent> again =
          Await.that("the index is repaired")
              .ignoreExceptionsInstanceOf(DamagedFileException.class)
              .until(() -> all(node), events -> !events.isEmpty());
      assertThat(again).usingRecursiveComparison().isEqualTo(expected);
      assertThat(files()).hasSize(FULL_SEGMENTS);
    }
  }
}
