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
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An applier that dies within a batch leaves the machine locked. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StoppedWithinBatchTest {

  private static final NodeId NODE = new NodeId(1);

  /** A scavenge records its start and its end. */
  private static final int NOTES = 2;

  @TempDir private Path directory;

  @Test
  void whoeverWaitsForTheBatchGoesOnWhenTheNodeStops() throws IOException {
    InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var restless = new ScavengeConfig(0, Duration.ofMillis(1), "");
    try (RealWorld real =
            RealWorld.open(new RealWorldConfig(NODE, 9, directory, listen, Map.of()));
        RaftGroups groups = RaftGroups.open(real.world())) {
      EventNodeConfig config = EventNodeConfig.of(RaftNodeConfig.of(NODE, 9, Set.of(NODE)));
      EventNode node = EventNode.start(groups, real.world(), config.withScavenge(restless));
      node.scavenging().startAsync().join();
      while (node.heads().head("$scavenges").state().revision() < NOTES - 1) {
        LockSupport.parkNanos(1_000_000); // the applier's own batches would end this one
      }
      beginBatch(node);
      while (!scavengerWaits()) {
        LockSupport.parkNanos(1_000_000);
      }
      node.raft().shutdown(); // as after a fault: nobody waits for the end
      assertThat(node.heads().streamCount()).isPositive();
      node.close();
    }
  }

  /** Applies a command as the applier does, and leaves it at that. */
  private static void beginBatch(EventNode node) {
    var event =
        new ProposedEvent(
            new EventId(1, 1), "t", ContentType.BINARY, new byte[0], new byte[0], List.of());
    var write = new StreamAppend("a", ExpectedRevision.ANY, List.of(event));
    var append = new EventCommand.Append(0, List.of(write), null);
    var unused =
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
