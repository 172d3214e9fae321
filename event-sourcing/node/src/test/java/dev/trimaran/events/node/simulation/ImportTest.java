package dev.trimaran.events.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Imports keep their revisions and times through restarts, scavenges and the loss of a disk. */
class ImportTest {

  private final EventCluster cluster = EventCluster.started(1);

  private static ImportedEvent event(String stream, long revision) {
    return event(stream, revision, "x".repeat(1000));
  }

  private static ImportedEvent event(String stream, long revision, String data) {
    var id = new EventId(stream.hashCode(), revision);
    var event =
        new ProposedEvent(id, "t", ContentType.JSON, data.getBytes(UTF_8), new byte[0], List.of());
    return new ImportedEvent(stream, revision, 7_000 + revision % 1_000, event);
  }

  private static EventCommand command(ImportedEvent... events) {
    return new EventCommand.Import(0, List.of(events));
  }

  private static List<RecordedEvent> read(EventNode node, String stream, Direction direction)
      throws IOException {
    long from = direction == Direction.FORWARDS ? 0 : Long.MAX_VALUE;
    return node.reader().readStream(stream, from, direction, 1000, 1 << 20).events();
  }

  private void checkEveryNode() throws IOException {
    cluster.await(cluster::settled);
    for (EventNode node : cluster.nodes.values()) {
      assertThat(read(node, "gaps-1", Direction.FORWARDS))
          .extracting(RecordedEvent::revision, RecordedEvent::created)
          .containsExactly(tuple(9_001L, 7_001L), tuple(9_002L, 7_002L), tuple(9_003L, 0L));
      assertThat(read(node, "gaps-1", Direction.BACKWARDS)).hasSize(3);
      assertThat(node.reader().state("gone-1").kind()).isEqualTo(StreamState.Kind.TOMBSTONED);
      assertThat(node.reader().state("soft-1"))
          .isEqualTo(new StreamState(StreamState.Kind.SOFT_DELETED, 4));
      assertThat(node.links().readLinks("$streams", 0, Direction.FORWARDS, 9, 1 << 20).links())
          .extracting(link -> link.target().stream())
          .startsWith("gaps-1", "gone-1", "soft-1", "other-1");
    }
  }

  @Test
  void importedStreamsSurviveRestartsScavengesAndAReplacedNode() throws IOException {
    cluster.write(command(event("gaps-1", 3), event("gone-1", 0), event("gaps-1", 9_001)));
    cluster.write(
        command(
            event("soft-1", 4),
            event("$$soft-1", 2, "{\"$tb\":" + Long.MAX_VALUE + "}"),
            event("gone-1", ExpectedRevision.TOMBSTONE),
            event("gaps-1", 9_002)));
    cluster.write(EventCluster.event("gaps-1", 1));
    cluster.write(EventCluster.metadata("gaps-1", 1, "{\"$tb\":0}"));
    cluster.write("other-1", 0, 300);
    checkEveryNode();

    cluster.awaitScavenged(cluster.scavenge());
    assertThat(EventCluster.positions(cluster.leader(), "gone-1")).containsExactly(5L);
    assertThat(EventCluster.positions(cluster.leader(), "soft-1")).isEmpty();
    checkEveryNode();

    EventCluster.IDS.forEach(cluster::crash);
    cluster.startAll();
    cluster.write(EventCluster.event("other-1", 300));
    checkEveryNode();

    cluster.replace(cluster.follower());
    cluster.write(EventCluster.event("other-1", 301));
    checkEveryNode();
  }

  @Test
  void oneRevisionThatDoesNotIncreaseRejectsTheWholeImport() {
    cluster.write(command(event("a", 5), event("gone", ExpectedRevision.TOMBSTONE)));
    CommandResult result =
        cluster.write(
            command(event("b", 0), event("a", 5), event("b", 0), event("gone", 1), event("a", 6)));
    assertThat(((CommandResult.Refused) result).violations())
        .extracting(CommandResult.Violation::index)
        .containsExactly(1, 2, 3);
    assertThat(cluster.leader().reader().nextPosition()).isEqualTo(2);
  }

  @Test
  void rejectsAnInvalidEventWithItsStreamAndRevision() {
    EventWriter writer = cluster.leader().writer();
    for (ImportedEvent invalid :
        List.of(
            event("a", -1),
            event("a", ImportedEvent.MAX_REVISION + 1),
            event("$ce-a", 0),
            event("$$a", ExpectedRevision.TOMBSTONE))) {
      assertThatThrownBy(() -> writer.write(command(invalid)))
          .hasMessageStartingWith("cannot import " + invalid.revision() + "@" + invalid.stream());
    }
    assertThatThrownBy(() -> writer.write(command())).hasMessageContaining("at least one event");
  }

  @Test
  void writesTheCurrentVersionsWhileAMemberIsDown() throws IOException {
    cluster.crash(cluster.follower());
    cluster.write(EventCluster.event("b", 1));
    assertThat(lastVersion()).isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
    assertThat(cluster.write(command(event("a", 0)))).isInstanceOf(CommandResult.Written.class);
    assertThat(lastVersion()).isEqualTo(CommandVersion.IMPORT);
  }

  /** A member of release 0.8.0 sends this request before it writes a version. */
  @Test
  void answersTheRequestForItsHighestVersion() {
    var answer =
        cluster.leader().raft().ask(cluster.follower(), new byte[] {2}, Duration.ofSeconds(1));
    assertThat(cluster.get(answer)).containsExactly('v', CommandVersion.IMPORT);
  }

  private int lastVersion() throws IOException {
    LogReader log = cluster.leader().raft().log();
    return CommandCodec.version(LogReader.command(log.read(log.lastIndex())));
  }
}
