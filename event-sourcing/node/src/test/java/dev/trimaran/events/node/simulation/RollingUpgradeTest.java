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

/** Nodes write a new version of commands once every member reads it, and from then on. */
class RollingUpgradeTest {

  private static final NodeId FIRST = EventCluster.IDS.getFirst();
  private static final NodeId LAST = EventCluster.IDS.getLast();

  private final ClusterStory story = new ClusterStory(1);
  private long ids;

  /** The version in which a node writes a command after a while. */
  private int written(NodeId by) throws IOException {
    story.simulation.run(Duration.ofSeconds(5));
    EventNode node = story.node(by);
    story.get(node.writer().write(ClusterStory.event("s", ++ids)));
    LogReader log = node.raft().log();
    return CommandCodec.version(LogReader.command(log.read(log.lastIndex())));
  }

  /** It answers whatever it is asked with its address. */
  private void isOfTheFirstRelease(NodeId id) {
    story.node(id).raft().onAsk((_, _) -> CompletableFuture.completedFuture(new byte[] {2, 0, 0}));
  }

  @Test
  void nodesAreUpgradedOneByOne() throws IOException {
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
    story.cluster.crash(LAST);
    assertThat(written(FIRST)).as("while it is away").isEqualTo(CommandVersion.FIRST);
    story.cluster.start(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
    story.cluster.crash(LAST);
    assertThat(written(FIRST))
        .as("there is no way back")
        .isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
    EventCluster.IDS.forEach(story.cluster::crash);
    EventCluster.IDS.subList(0, 2).forEach(story.cluster::start);
    assertThat(written(FIRST)).as("after a restart").isEqualTo(CommandVersion.LATEST_FOR_APPENDS);
  }

  @Test
  void eventsThatAnOldMemberCannotUseAreNotWritten() throws IOException {
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
    EventWriter writer = story.node(FIRST).writer();
    EventCommand command = ClusterStory.event("s", ++ids);
    assertThatThrownBy(() -> writer.write(command, CommandVersion.LATEST_FOR_APPENDS))
        .isInstanceOf(OlderMemberException.class);
    story.cluster.crash(LAST);
    story.cluster.start(LAST);
    story.simulation.run(Duration.ofSeconds(5));
    assertThat(story.get(writer.write(command, CommandVersion.LATEST_FOR_APPENDS)))
        .isInstanceOf(CommandResult.Written.class);
  }

  /** All had answered, and nobody had written since. */
  @Test
  void anUpgradeIsTakenBackBeforeTheFirstNewCommand() throws IOException {
    story.simulation.run(Duration.ofSeconds(5));
    story.cluster.crash(LAST);
    story.cluster.start(LAST);
    isOfTheFirstRelease(LAST);
    assertThat(written(FIRST)).isEqualTo(CommandVersion.FIRST);
  }
}
