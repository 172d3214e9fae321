package dev.trimaran.raft.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.WatchSpec;
import dev.trimaran.raft.kv.watch.Watcher;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The memory that committed commands make every member allocate and retain. */
class MachineMemoryTest {

  private final MemoryAccount memory =
      new MemoryAccount(MemoryPlan.of(32 << 20, Set.of(Purpose.KV_DATA)));
  private final KvMachine machine = new KvMachine(KvLimits.DEFAULT, memory);

  private KvResult apply(byte[] command) {
    KvResult result = machine.apply(1, 1, command);
    machine.batchApplied(1);
    return result;
  }

  private void fill(int keys, String value) {
    for (int i = 0; i < keys; i++) {
      apply(Commands.putCommand("k" + i, value, 0));
    }
  }

  private static TxnRequest.Builder ranges(int count) {
    var range = RequestOp.newBuilder().setRequestRange(Commands.range("k", "l", 0)).build();
    return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(count, range));
  }

  @Test
  void aTransactionIsAppliedEvenIfItsResponseDoesNotFit() {
    fill(100, "v".repeat(10_000));
    var txn = ranges(100);
    txn.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("last"));
    KvResult result = apply(KvCommand.txn(txn.build()));
    assertThat(result.error()).isNull();
    assertThat(result.response() == null).isTrue();
    assertThat(machine.decodeResult(result.encode()).error()).isEqualTo(KvError.TIMEOUT);
    assertThat(machine.reader().keyCount()).isEqualTo(101);
    assertThat(memory.pool(Purpose.KV_CALLS).usedBytes()).isZero();
  }

  @Test
  void largeResponsesAreNeitherKeptNorWrittenToSnapshots() {
    fill(1000, "v");
    var results =
        Stream.generate(() -> apply(KvCommand.txn(ranges(10).build()))).limit(10).toList();
    assertThat(results.getFirst().response() == null).isTrue();
    assertThat(results.getLast().response() == null).isFalse();
    assertThat(machine.decodeResult(results.getLast().encode()).error()).isEqualTo(KvError.TIMEOUT);
    for (int tick = 0; tick < 100; tick++) {
      machine.expireResults();
    }
    assertThat(results.getLast().response() == null).isTrue();
    assertThat(memory.pool(Purpose.KV_CALLS).usedBytes()).isZero();
  }

  @Test
  void discardingAResponseDoesNotChangeItsStoredResult() {
    KvResult result = apply(KvCommand.txn(ranges(50).build()));
    var response = result.response();
    byte[] stored = result.encode();
    result.discardIfLarge();
    assertThat(result.response()).isNull();
    assertThat(result.encode()).isEqualTo(stored);
    assertThat(machine.decodeResult(stored).response()).isEqualTo(response);
  }

  @Test
  void allWatchesWithRoomReceiveALargeEventBeforeACompactionCanRemoveIt() {
    List<Event> received = new ArrayList<>();
    var sink =
        new WatchSink() {
          @Override
          public boolean hasRoom(long bytes) {
            return true;
          }

          @Override
          public boolean events(Watcher watch, List<Event> events, long revision) {
            return received.addAll(events);
          }

          @Override
          public void compacted(Watcher watch, long compactRevision, long revision) {}
        };
    var all = KeySpan.of(new byte[1], new byte[1]);
    for (int i = 0; i < 20; i++) {
      machine.watches().register(new WatchSpec(all, 0, false, false, true), sink);
    }
    fill(1, "v".repeat(1 << 20));
    assertThat(received.size()).isEqualTo(20);
  }

  @Test
  void aSortedRangeNeedsMemoryOnlyForItsLimit() {
    fill(1000, "v");
    var request =
        Commands.range("k", "l", 0).toBuilder()
            .setSortTarget(RangeRequest.SortTarget.MOD)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setLimit(2);
    var budget = new ResultBudget(bytes -> false, Long.MAX_VALUE);
    var response =
        (RangeResponse)
            Objects.requireNonNull(
                machine.reader().range(Caller.ANONYMOUS, request.build(), budget).response());
    assertThat(response.getKvsList())
        .extracting(kv -> kv.getKey().toStringUtf8())
        .containsExactly("k999", "k998");
    assertThat(response.getMore()).isTrue();
    assertThat(budget.encodedBytes())
        .isEqualTo(response.toBuilder().clearCount().clearMore().build().getSerializedSize());
  }

  private byte[] snapshot() {
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = machine.snapshot()) {
      for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
        assertThat(chunk.length).isLessThan(600_000);
        bytes.writeBytes(chunk);
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void aSnapshotSplitsTheHistoryOfOneKey() throws IOException {
    for (int i = 0; i < 10; i++) {
      fill(1, "v".repeat(300_000) + i);
    }
    KvReader.Hash before = machine.reader().hashKv(0);
    machine.restore(new ByteArrayInputStream(snapshot()));
    assertThat(machine.reader().hashKv(0)).isEqualTo(before);
  }

  @Test
  void replacedVersionsBecomeUnreachable() throws IOException {
    fill(1, "old");
    WeakReference<Version> compacted = newestVersion();
    fill(1, "new");
    apply(Commands.compact(machine.reader().revision()));
    WeakReference<Version> restored = newestVersion();
    machine.restore(new ByteArrayInputStream(snapshot()));
    Await.until(
        "a garbage collection",
        () -> {
          System.gc();
          return compacted.refersTo(null) && restored.refersTo(null);
        });
  }

  private WeakReference<Version> newestVersion() {
    return new WeakReference<>(
        machine.reader().history(new byte[] {'k', '0'}, Long.MAX_VALUE, 1).getFirst());
  }

  @Test
  void compactionFreesKeysDeletedAtTheCompactedRevision() {
    String large = "x".repeat(100_000);
    for (int i = 0; i < 80; i++) {
      apply(Commands.putCommand(i + large, "", 0));
    }
    apply(Commands.compact(apply(Commands.delete("0", "a")).revision()));
    assertThat(memory.pool(Purpose.KV_DATA).usedBytes()).isBetween(8_000_000L, 8_100_000L);
    fill(50, large);
    assertThat(memory.pool(Purpose.KV_DATA).usedBytes()).isBetween(5_000_000L, 5_100_000L);
  }

  @Test
  void anAlarmKeepsItsCauseInASnapshot() throws IOException {
    var raise =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .setAlarm(AlarmType.NOSPACE);
    for (long cause : new long[] {100, Alarm.CLIENT, 100}) {
      apply(KvCommand.alarm(Alarm.withCause(raise.setMemberID(1).build(), cause)));
    }
    apply(KvCommand.alarm(Alarm.withCause(raise.setMemberID(2).build(), 100)));
    apply(KvCommand.alarm(raise.setMemberID(3).build()));
    apply(KvCommand.alarm(raise.setAlarmValue(99).build()));
    List<AlarmMember> listed = machine.reader().alarms();
    machine.restore(new ByteArrayInputStream(snapshot()));
    assertThat(machine.reader().activeAlarms())
        .extracting(Alarm::cause)
        .containsExactly(Alarm.CLIENT, 100L, Alarm.UNKNOWN);
    assertThat(machine.reader().alarms()).isEqualTo(listed);
  }
}
