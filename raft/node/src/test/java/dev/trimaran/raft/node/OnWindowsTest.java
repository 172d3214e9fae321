package dev.trimaran.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node on a file system with the rules of Windows. */
class OnWindowsTest {

  private static final NodeId SELF = new NodeId(1);
  private static final String LARGE = "x".repeat(9000);

  private final WindowsFileSystem windows = new WindowsFileSystem();
  @TempDir Path directory;

  private RealWorld world() throws IOException {
    var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return RealWorld.open(new RealWorldConfig(SELF, 7, windows.view(directory), any, Map.of()));
  }

  /** Small segments and frequent snapshots, so that files are renamed, recycled and deleted. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  @Tag("slow")
  void dataSurvivesSnapshotsRewritesAndRestarts(Retention retention) throws IOException {
    Duration minute = Duration.ofMinutes(1);
    RaftNodeConfig config =
        RaftNodeConfig.of(SELF, 7, Set.of(SELF))
            .withLimits(new NodeLimits(10_000, 100, 100, 100, 100, 100, minute, minute))
            .withWal(new WalConfig(64 << 10, 16 << 10, 1, 0))
            .withSnapshots(new SnapshotPolicy(10, Long.MAX_VALUE, 1))
            .withRetention(retention);
    for (int start = 0; start < 3; start++) {
      ListMachine machine = new ListMachine();
      try (RealWorld world = world();
          RaftNode node = RaftNode.start(world.world(), config, machine)) {
        node.readIndex().join();
        assertThat(machine.commands()).hasSize(20 * start);
        for (int i = 0; i < 20; i++) {
          node.propose(LARGE.getBytes(UTF_8)).join();
        }
        node.takeSnapshot().join();
        if (retention == Retention.KEEP) {
          rewriteLastFullSegment(node);
        }
        assertThat(node.stopped()).isNotDone();
      }
      assertThat(windows.openFiles()).isEmpty();
    }
  }

  /** The rewriter keeps the old segment open while the new one takes its name. */
  private static void rewriteLastFullSegment(RaftNode node) throws IOException {
    LogRewriter.FullSegment segment = node.rewriter().segments().getLast();
    node.rewriter().rewrite(segment.number(), entry -> LogRewriter.withCommand(entry, new byte[1]));
    assertThat(LogReader.command(node.log().read(segment.lastIndex(), 1, 100).getFirst()))
        .isEqualTo(ByteBuffer.allocate(1));
  }
}
