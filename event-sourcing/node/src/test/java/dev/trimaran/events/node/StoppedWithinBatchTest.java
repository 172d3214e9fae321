package dev.trimaran.events.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.machine.EventMachine;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An applier that fails within a batch leaves the state machine locked. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StoppedWithinBatchTest {

  private static final NodeId NODE = new NodeId(1);

  /** A scavenge records its start and its end. */
  private static final int NOTES = 2;

  @TempDir private Path directory;

  @Test
  void shutdownReleasesThreadsThatWaitForABatch() throws IOException {

    var restless = new ScavengeConfig(0, Duration.ofMillis(1), "");
    EventNodeConfig config = EventNodeConfig.of(RaftNodeConfig.of(NODE, 9, Set.of(NODE)));
    try (var running = NodeOnFiles.start(directory, config.withScavenge(restless))) {
      EventNode node = running.node();
      node.scavenging().startAsync().join();
      // The applier's own batches would end the batch that this test begins.
      Await.until(
          "the scavenge has recorded its end",
          () -> node.heads().head("$scavenges").state().revision() >= NOTES - 1);
      beginBatch(node);
      Await.until("the scavenger waits for the batch", StoppedWithinBatchTest::scavengerWaits);
      node.raft().shutdown(); // does not wait, as after a fault
      assertThat(node.heads().streamCount()).isPositive();
    }
  }

  /** Applies a command as the applier does, but does not finish the batch. */
  private static void beginBatch(EventNode node) {
    var event =
        new ProposedEvent(
            new EventId(1, 1), "t", ContentType.BINARY, new byte[0], new byte[0], List.of());
    var write = new StreamAppend("a", ExpectedRevision.ANY, List.of(event));
    var append = new EventCommand.Append(0, List.of(write), null);
    var _ =
        ((EventMachine) node.heads())
            .apply(node.raft().applied() + 1, 1, CommandCodec.encode(append));
  }

  private static boolean scavengerWaits() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().endsWith("event-scavenge"))
        .flatMap(thread -> Arrays.stream(thread.getValue()))
        .anyMatch(frame -> frame.getClassName().endsWith("StampedLock"));
  }
}
