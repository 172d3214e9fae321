package dev.trimaran.events.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.log.TruncateStreamResponse;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.log.EventLogContext;
import dev.trimaran.events.node.log.EventLogService;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.write.Truncation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream is truncated while another client truncates or deletes it. */
final class ConcurrentTruncationsTest extends GroupsCase {

  @BeforeEach
  void fill() {
    groups.append("s", 10);
  }

  private void describe(String json) {
    var event =
        new ProposedEvent(
            new EventId(8, json.hashCode()),
            StreamMetadata.EVENT_TYPE,
            ContentType.JSON,
            json.getBytes(UTF_8),
            new byte[0],
            List.of());
    var write = new StreamAppend("$$s", ExpectedRevision.ANY, List.of(event));
    groups.node.node().writer().write(new EventCommand.Append(1, List.of(write), null)).join();
  }

  /**
   * Truncates the stream, and runs a competing action between the truncation's reads and its write.
   */
  private void truncate(long before, Runnable rival) {
    var node = groups.node.node();
    var first = new AtomicBoolean(true);
    EventWriter late =
        command -> {
          if (first.getAndSet(false)) {
            rival.run();
          }
          return node.writer().write(command);
        };
    var ports =
        new EventLogContext(
            node.reader(),
            node.queries(),
            late,
            new Truncation(node.reader(), new SeededRandomness(5)),
            node.raft()::readIndex,
            groups.node.services().clock(),
            groups.node.services().randomness(),
            groups.node.memory);
    var answers = new Answers<TruncateStreamResponse>();
    new EventLogService(ports)
        .truncateStream(
            TruncateStreamRequest.newBuilder().setStream("s").setBefore(before).build(), answers);
    answers.next();
  }

  private long first() throws IOException {
    return groups.node.node().reader().readStream("s", 0, Direction.FORWARDS, 1, 1).first();
  }

  @Test
  void aStreamThatWasDeletedMeanwhileStaysDeleted() throws IOException {
    truncate(5, () -> describe("{\"$tb\":" + StreamMetadata.DELETED + "}"));
    assertThat(groups.node.node().reader().state("s").kind())
        .isEqualTo(StreamState.Kind.SOFT_DELETED);
  }

  @Test
  void doesNotUndoALargerConcurrentTruncation() throws IOException {
    truncate(2, () -> describe("{\"$tb\":8}"));
    assertThat(first()).isEqualTo(8);
  }

  @Test
  void overridesASmallerConcurrentTruncation() throws IOException {
    truncate(8, () -> describe("{\"$tb\":2}"));
    assertThat(first()).isEqualTo(8);
  }
}
