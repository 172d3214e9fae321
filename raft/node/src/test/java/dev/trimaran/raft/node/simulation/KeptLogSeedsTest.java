package dev.trimaran.raft.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.simulation.cluster.Cluster;
import dev.trimaran.raft.node.simulation.cluster.ClusterRun;
import dev.trimaran.raft.node.simulation.cluster.Coverage;
import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.cluster.RealNodes;
import dev.trimaran.raft.node.simulation.model.LogMirror;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs clusters with uncompacted logs under faults. In addition to the checks of {@link
 * ClusterSeedsTest}, all nodes must end with the same complete log on disk.
 */
class KeptLogSeedsTest {

  /** Enough to reach every point that the test asserts, with three nodes and with five. */
  private static final long[] RECORDED = {1, 2, 3, 4, 5, 6, 7, 8};

  private final AtomicLong fed = new AtomicLong();

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void everyNodeEndsWithTheWholeLog() {
    SeedRunner.run(Seeds.first(), Seeds.count(Soak.size(12, 100)), this::run);
  }

  @Test
  @Tag("slow")
  void theRecordedSeedsReachCheckpointsTruncationsAndRestarts() {
    SeedSweep.Report report = SeedSweep.run(RECORDED, this::run);
    assertThat(report.seen().count(CoveragePoint.SNAPSHOT_TAKEN)).as("checkpoints").isPositive();
    assertThat(report.seen().count(CoveragePoint.LOG_CUT)).as("logs were cut").isPositive();
    assertThat(report.seen().count(CoveragePoint.RESTARTED_WITH_LOG)).isPositive();
    assertThat(fed.get()).as("entries were read from disks for followers").isPositive();
  }

  private Coverage run(Simulation simulation) {
    int nodes = simulation.seed() % 4 == 0 ? 5 : 3;
    Options options =
        Options.draw(simulation.randomness(), nodes, Duration.ofSeconds(10))
            .withSnapshots(10 + simulation.randomness().nextInt(40), 200);
    ClusterRun run = new ClusterRun(simulation, options, RealNodes.KEEPING);
    try {
      Coverage seen = run.run();
      requireWholeLogs(run.cluster());
      assertThat(seen.count(CoveragePoint.SNAPSHOT_INSTALLED)).as("installs").isZero();
      return seen;
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          e.getMessage() + "\nwith " + options + "\nseed " + simulation.seed(), e);
    }
  }

  private void requireWholeLogs(Cluster cluster) {
    List<Long> first = hashes(cluster.member(1));
    for (Member member : cluster.members()) {
      assertThat(hashes(member)).as("the log of %s", member.id()).isEqualTo(first);
      fed.addAndGet(member.node().metrics().entriesFed());
    }
  }

  private static List<Long> hashes(Member member) {
    LogReader log = member.node().log();
    List<Long> hashes = new ArrayList<>();
    try {
      assertThat(log.firstIndex()).isEqualTo(1);
      for (long next = 1; next <= log.lastIndex(); next = hashes.size() + 1L) {
        for (Entry entry : log.read(next, 50, 4000)) {
          hashes.add(LogMirror.hash(entry) * 31 + entry.term());
        }
      }
      for (long index = 1; index <= log.lastIndex(); index += 7) {
        Entry entry = log.read(index);
        assertThat(LogMirror.hash(entry) * 31 + entry.term())
            .isEqualTo(hashes.get((int) index - 1));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return hashes;
  }
}
