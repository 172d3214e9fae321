package dev.trimaran.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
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
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the largest and the smallest events on real files and sockets. */
class EventNodeOnFilesTest {

  private static final int LARGEST = EventLimits.DEFAULTS.eventBytes();

  @TempDir private Path directory;

  private NodeOnFiles start(NodeId id, Map<NodeId, InetSocketAddress> members) throws IOException {
    EventNodeConfig config = EventNodeConfig.of(RaftNodeConfig.of(id, 9, members.keySet()));
    return NodeOnFiles.start(directory.resolve("n" + id), config, members);
  }

  private static ProposedEvent event(long id, int bytes) {
    byte[] data = new byte[bytes];
    if (bytes > 0) {
      data[bytes - 1] = (byte) id;
    }
    return new ProposedEvent(
        new EventId(0, id), "happened", ContentType.BINARY, data, new byte[0], List.of());
  }

  private static EventCommand append(String stream, List<ProposedEvent> events) {
    return new EventCommand.Append(
        0, List.of(new StreamAppend(stream, ExpectedRevision.ANY, events)), null);
  }

  /** A request can time out on a slow disk, so it is retried with the same event IDs. */
  private static CompletableFuture<CommandResult> written(EventNode node, EventCommand command) {
    return node.writer()
        .write(command)
        .exceptionallyCompose(failure ->
            failure instanceof RaftException || failure.getCause() instanceof RaftException
                ? written(node, command)
                : CompletableFuture.failedFuture(failure));
  }

  @Test
  @Tag("slow")
  void appendsEventsOfTheMaximumSizeThroughAFollower() throws IOException {
    NodeId one = new NodeId(1);
    NodeId two = new NodeId(2);
    var members = NodeOnFiles.addresses(one, two);
    try (NodeOnFiles first = start(one, members);
        NodeOnFiles second = start(two, members)) {
      List<EventNode> nodes = List.of(first.node(), second.node());
      Await.until(
          "a leader is elected",
          () -> nodes.stream().anyMatch(node -> node.raft().view().role() == Role.LEADER));
      EventNode follower =
          nodes.getFirst().raft().view().role() == Role.LEADER ? nodes.getLast() : nodes.getFirst();
      List<CompletableFuture<CommandResult>> all = new ArrayList<>();
      for (int i = 1; i <= 3; i++) {
        all.add(written(follower, append("large-" + i, List.of(event(i, LARGEST)))));
      }
      all.forEach(future -> assertThat(future.join()).isInstanceOf(CommandResult.Written.class));
      List<RecordedEvent> page =
          follower.reader().readAll(0, Direction.FORWARDS, 10, 1 << 20).events();
      assertThat(page).as("one, however large").hasSize(1);
      assertThat(page.getFirst().event().data()).hasSize(LARGEST);
    }
  }

  @Test
  @Tag("slow")
  void enforcesSizeLimitsAndReplaysABatchOfTheMaximumCount() throws IOException {
    NodeId one = new NodeId(1);
    int many = EventLimits.DEFAULTS.appendEvents();
    try (NodeOnFiles running = start(one, NodeOnFiles.addresses(one))) {
      EventNode node = running.node();
      assertThatThrownBy(() -> node.writer().write(append("a-1", List.of(event(1, LARGEST + 1)))))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("eventBytes allows " + LARGEST);
      List<ProposedEvent> events = new ArrayList<>();
      for (int i = 0; i < many; i++) {
        events.add(event(i, 0));
      }
      EventCommand command = append("a-1", events);
      assertThat(written(node, command).join()).isInstanceOf(CommandResult.Written.class);
      CommandResult again = written(node, command).join();
      assertThat(((CommandResult.Written) again).repeated()).isTrue();
      assertThat(node.reader().nextPosition()).isEqualTo(many);
      events.add(event(many, 0));
      assertThatThrownBy(() -> node.writer().write(append("a-1", events)))
          .hasMessageContaining("appendEvents allows " + many);
    }
    try (NodeOnFiles again = start(one, NodeOnFiles.addresses(one))) {
      Await.until("the log is replayed", () -> again.node().reader().nextPosition() == many);
      assertThat(again.node().reader().state("a-1").revision()).isEqualTo(many - 1);
    }
  }
}
