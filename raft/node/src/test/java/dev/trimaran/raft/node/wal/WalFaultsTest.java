package dev.trimaran.raft.node.wal;

import static dev.trimaran.raft.node.wal.LogFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.node.memory.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the log under disk errors and power failures. */
class WalFaultsTest {

  @Test
  void aFailedFsyncIsFatal() throws IOException {
    LogFixture log = LogFixture.open(new MemoryDisk());
    log.batch(null, entry(1, 1, 10));
    log.disk.syncsFail();
    log.batch(null, entry(2, 1, 10));
    assertThat(log.failure).isNotNull();
    assertThat(log.persisted).containsExactly(1L);
    int before = log.disk.operations().size();
    log.batch(null, entry(3, 1, 10));
    assertThat(log.disk.operations()).hasSize(before);
    assertThat(log.persisted).containsExactly(1L);
  }

  @Test
  void reportsAFailureToPreallocateASegment() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    disk.writesFail();
    LogFixture log = LogFixture.open(disk);
    log.turn();
    assertThat(log.failure).hasMessage("Input/output error");
    assertThat(log.wal.isLowOnSpace()).isFalse();
  }

  /** The power may fail before anything of the next segment is durable. */
  @Test
  void termAndVoteSurviveTheDeletionOfTheirSegment() throws IOException {
    HardState state = new HardState(3, new NodeId(2));
    MemoryDisk disk = new MemoryDisk();
    LogFixture log = LogFixture.open(disk);
    log.batch(state, entry(1, 3, 3000));
    List<HardState> found = new ArrayList<>();
    AtomicLong next = new AtomicLong(2);
    AtomicBoolean looking = new AtomicBoolean();
    disk.beforeEach(() -> {
      if (looking.compareAndSet(false, true)) {
        log.wal.compact(next.get());
        try {
          MemoryDisk copy = disk.copy();
          found.add(Recovery.read(copy, LogFixture.IDENTITY).hardState());
          LogFixture.open(copy)
              .wal
              .compact(next.get()); // by the next incarnation, which also crashes
          found.add(Recovery.read(copy, LogFixture.IDENTITY).hardState());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        looking.set(false);
      }
    });
    for (; next.get() <= 40; next.incrementAndGet()) {
      log.batch(null, entry(next.get(), 3, 3000));
    }
    assertThat(disk.paths()).doesNotContain(Layout.path(1));
    assertThat(found).containsOnly(state);
  }

  /** Recovery reports damage if a segment without a seal has a successor. */
  @Test
  void aSegmentWhoseSealWasLostIsNotDamaged() throws IOException {
    LogFixture log = LogFixture.open(new MemoryDisk());
    log.batch(null, entry(1, 1, 40_000));
    byte[] unsealed = log.disk.bytes(Layout.path(1)).clone();
    assertThat(log.disk.paths()).as("the next segment is ready").contains(Layout.path(2));

    log.disk.syncsFail();
    log.batch(null, entry(2, 1, 40_000)); // does not fit into the first segment
    assertThat(log.disk.bytes(Layout.path(1))).as("the seal was written").isNotEqualTo(unsealed);

    // The crash loses the seal, and all other writes survive.
    MemoryDisk restarted = log.disk.copy();
    restarted.bytes(Layout.path(1), unsealed);
    assertThat(LogFixture.read(restarted)).hasSize(1);
    LogFixture.open(restarted).batch(null, entry(2, 1, 40_000));
    assertThat(LogFixture.read(restarted)).hasSize(2);
  }
}
