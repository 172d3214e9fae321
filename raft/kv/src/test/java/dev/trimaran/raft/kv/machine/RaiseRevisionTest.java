package dev.trimaran.raft.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.WatchSpec;
import dev.trimaran.raft.kv.watch.Watcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaiseRevisionTest {

  private final KvMachine machine = new KvMachine(KvLimits.DEFAULT);

  private KvResult apply(byte[] command) {
    KvResult result = machine.apply(1, 1, command);
    machine.batchApplied(1);
    return result;
  }

  @Test
  void keysAndLeasesStayWhileTheHistoryIsCompacted() {
    apply(Commands.grant(7));
    apply(Commands.putCommand("a", "old", 0));
    apply(Commands.putCommand("a", "new", 7));

    KvResult raised = apply(KvCommand.raiseRevision(RevisionBump.by(1000)));

    assertThat(machine.decodeResult(raised.encode()).revision()).isEqualTo(1003);
    assertThat(machine.reader().range(Commands.range("a", "b", 3)).error())
        .isEqualTo(KvError.COMPACTED);
    assertThat(machine.reader().range(Commands.range("a", "b", 0)).response())
        .isInstanceOfSatisfying(
            RangeResponse.class,
            range -> assertThat(range.getKvs(0).getModRevision()).isEqualTo(3));
    assertThat(machine.reader().leaseKeys(7)).hasSize(1);
    assertThat(apply(Commands.putCommand("b", "", 0)).revision()).isEqualTo(1004);
  }

  @Test
  void theDefaultBumpFollowsTheClockAndRaisesAStoreThatIsAheadOfIt() {
    Instant now = Instant.parse("2254-01-01T00:00:00Z");
    long first = apply(KvCommand.raiseRevision(RevisionBump.at(now))).revision();
    assertThat(first).isEqualTo(now.toEpochMilli() * 1000).isLessThan(1L << 53);
    assertThat(apply(KvCommand.raiseRevision(RevisionBump.at(now.plusSeconds(1)))).revision())
        .isEqualTo(first + 1_000_000);
    assertThat(apply(KvCommand.raiseRevision(RevisionBump.at(Instant.EPOCH))).revision())
        .isEqualTo(first + 1_001_000_000);
  }

  @Test
  void aWatchThatResumesAtALostRevisionIsCompacted() {
    List<Long> compactedAt = new ArrayList<>();
    var sink =
        new WatchSink() {
          @Override
          public boolean hasRoom(long bytes) {
            return true;
          }

          @Override
          public boolean events(Watcher watch, List<Event> events, long revision) {
            return true;
          }

          @Override
          public void compacted(Watcher watch, long compactRevision, long revision) {
            compactedAt.add(compactRevision);
          }
        };
    machine
        .watches()
        .register(
            new WatchSpec(KeySpan.of(new byte[] {1}, new byte[0]), 50, false, false, false), sink);

    apply(KvCommand.raiseRevision(RevisionBump.by(1000)));
    machine.watches().catchUp(10);

    assertThat(compactedAt).containsExactly(1001L);
  }
}
