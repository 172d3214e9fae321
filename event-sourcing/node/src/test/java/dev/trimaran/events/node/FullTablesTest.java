package dev.trimaran.events.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.cluster.MemberDiscovery;
import dev.trimaran.events.node.cluster.NodeAddress;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.StoreFullException;
import dev.trimaran.events.node.vault.EncryptingWriter;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limit on the data that an event store keeps in memory. */
@Tag("slow")
class FullTablesTest {

  private static final int SHARE = 512 << 10;
  private static final byte[] DATA = "{}".getBytes(UTF_8);

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);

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

  private NodeOnFiles start(long share) throws IOException {
    NodeOnFiles running = start(ONE, NodeOnFiles.addresses(ONE), share);
    running.node().raft().readIndex().join();
    return running;
  }

  private NodeOnFiles start(NodeId id, Map<NodeId, InetSocketAddress> members, long share)
      throws IOException {
    var account = new MemoryAccount(new MemoryPlan(64 << 20, 0, 0, share, 8 << 20, 8 << 20));
    var config = EventNodeConfig.of(RaftNodeConfig.of(id, 9, members.keySet()));
    return NodeOnFiles.start(directory.resolve("n" + id), config, members, account);
  }

  private EventCommand newStreams(String prefix, int count) {
    return new EventCommand.Append(
        0,
        IntStream.range(0, count)
            .mapToObj(_ ->
                new StreamAppend(prefix + ids, ExpectedRevision.ANY, List.of(event("t", DATA))))
            .toList(),
        null);
  }

  @Test
  void theLastReportOfASilentMemberStillBinds() throws IOException {
    try (NodeOnFiles running = start(32 << 20)) {
      TableMemory tables = running.node().tables();
      tables.onReport(TWO, "n2", new TableMemory.Report(SHARE, SHARE));
      tables.onSilence(TWO, "n2");
      assertThatThrownBy(() -> tables.admit(2 * SHARE, false))
          .hasMessageContaining("event_data on n2");
      tables.retainMembers(ONE::equals);
      tables.admit(2 * SHARE, false).finish();
    }
  }

  @Test
  void theMemberWithTheLeastMemoryLimitsKeysButNotStreams() throws IOException {
    var members = NodeOnFiles.addresses(ONE, TWO);
    var address = new NodeAddress("127.0.0.1", 1);
    try (NodeOnFiles large = start(ONE, members, 32 << 20);
        NodeOnFiles small = start(TWO, members, SHARE)) {
      var first =
          new MemberDiscovery(
              large.node().raft(),
              address,
              large.node().tables(),
              id -> Optional.of(ClusterMember.founder(id, "n2", List.of())));
      var second =
          new MemberDiscovery(
              small.node().raft(), address, small.node().tables(), id -> Optional.empty());
      try (first;
          second) {
        Await.that("the report has arrived")
            .untilAsserted(() ->
                assertThatThrownBy(() -> large.node().tables().admit(SHARE, false).finish())
                    .hasMessageContainingAll("event_data on n2", "larger heap"));
        Await.until("there is a leader", () -> large.node().raft().view().leader() != null);
        write(large.node(), newStreams("s-", 10_000));
        // Release 0.8.0 limits the streams if the report is shorter.
        assertThat(large.node().raft().ask(TWO, new byte[] {3}, Await.TIMEOUT).join())
            .hasSize(19)
            .endsWith(0, 3);
      }
    }
  }

  @Test
  void rejectsNewKeysButErasesSubjects() throws IOException {
    try (NodeOnFiles running = start(SHARE);
        Vault vault =
            Vault.start(
                running.groups(),
                RaftNodeConfig.of(ONE, 9, Set.of(ONE)),
                MasterKeys.parse(List.of("12".repeat(32))),
                () -> "",
                running.node().tables())) {
      var writer = new EncryptingWriter(running.node().writer(), vault, running.node().reader());
      writer.write(about("anna")).join();
      running.node().tables().newReservation().set(SHARE / 2);

      assertThatThrownBy(writer.write(about("bert"))::join)
          .hasCauseInstanceOf(StoreFullException.class);
      assertThat(writer.write(about("anna")).join()).isInstanceOf(CommandResult.Written.class);
      assertThat(vault.erase("anna").join()).isTrue();
      assertThat(vault.erase("bert").join()).isFalse();
    }
  }

  private EventCommand about(String subject) {
    byte[] metadata = ("{\"$subject\":\"" + subject + "\"}").getBytes(UTF_8);
    return append(
        "a",
        new ProposedEvent(new EventId(1, ++ids), "t", ContentType.JSON, DATA, metadata, List.of()));
  }

  @Test
  void rejectsMetadataThatNeedsTooMuchMemoryToParse() throws IOException {
    try (NodeOnFiles running = start(SHARE)) {
      byte[] json = ("{\"a\":[" + "{},".repeat(100_000) + "0]}").getBytes(UTF_8);

      assertThatThrownBy(
              running.node().writer().write(append("$$a", event("$metadata", json)))::join)
          .hasCauseInstanceOf(RaftException.class)
          .hasMessageContaining("event_calls");
      assertThat(running.node().reader().callMemory().usedBytes()).isZero();
    }
  }
}
