package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.OlderMemberException;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes switch permanently to a new command version once every member supports it. */
class RollingUpgradeTest {

  private static final NodeId FIRST = EventCluster.IDS.getFirst();
  private static final NodeId LAST = EventCluster.IDS.getLast();

  private final EventCluster cluster = EventCluster.started(1);
  private long ids;

  /** Waits five seconds, writes a command through the node, and returns the command's version. */
  private int written(NodeId by) throws IOException {
    cluster.simulation.run(Duration.ofSeconds(5));
    EventNode node = cluster.node(by);
    cluster.get(node.writer().write(EventCluster.event("s", ++ids)));
    LogReader log = node.raft().log();
    return CommandCodec.version(LogReader.command(log.read(log.lastIndex())));
  }

  /** Simulates the first release, which responds to every request with its address. */
  private void isOfTheFirstRelease(NodeId id) {
    cluster
        .node(id)
        .raft()
        .onAsk((from, request) -> CompletableFuture.completedFuture(new byte[] {2, 0, 0}));
  }

  @Test
  void nodesAreUpgradedOneByOne() throws IOException {
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
    cluster.crash(LAST);
    assertThat(written(FIRST)).as("while it is away").isEqualTo(CommandVersion.FIRST);
    cluster.start(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
    cluster.crash(LAST);
    assertThat(written(FIRST))
        .as("there is no way back")
        .isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
    EventCluster.IDS.forEach(cluster::crash);
    EventCluster.IDS.subList(0, 2).forEach(cluster::start);
    assertThat(written(FIRST)).as("after a restart").isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
  }

  @Test
  void eventsThatAnOldMemberCannotUseAreNotWritten() throws IOException {
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
    EventWriter writer = cluster.node(FIRST).writer();
    EventCommand command = EventCluster.event("s", ++ids);
    assertThatThrownBy(() -> writer.write(command, CommandVersion.LATEST_FOR_APPENDS))
        .isInstanceOf(OlderMemberException.class);
    cluster.crash(LAST);
    cluster.start(LAST);
    cluster.simulation.run(Duration.ofSeconds(5));
    assertThat(cluster.get(writer.write(command, CommandVersion.LATEST_FOR_APPENDS)))
        .isInstanceOf(CommandResult.Written.class);
  }

  /** All members have reported the new version, but no command has used it yet. */
  @Test
  void anUpgradeCanBeRolledBackBeforeTheFirstNewCommand() throws IOException {
    cluster.simulation.run(Duration.ofSeconds(5));
    cluster.crash(LAST);
    cluster.start(LAST);
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
  }
}
