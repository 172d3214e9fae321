package dev.trimaran.raft.kv.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.LocalNode;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.machine.Alarm;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which alarms a node clears. Each node starts with its alarms, as after a restart. */
@Tag("slow")
class QuotaRecoveryTest {

  private static final long QUOTA_BYTES = 100_000;
  private static final long SELF = LocalNode.SELF.value();
  private static final long REMOVED = 0x999;

  private static ApiFixture start(HistoryRetention retention, Consumer<LocalNode> history)
      throws IOException {
    return new ApiFixture(new KvLimits(QUOTA_BYTES, 10, 100), Optional.empty(), retention, history);
  }

  private static AlarmRequest alarm(long member) {
    return AlarmRequest.newBuilder()
        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
        .setAlarm(AlarmType.NOSPACE)
        .setMemberID(member)
        .build();
  }

  private static void raise(LocalNode node, long member, long cause) {
    node.propose(KvCommand.alarm(Alarm.withCause(alarm(member), cause))).join();
  }

  private static void put(LocalNode node, int times) {
    var put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setValue(ByteString.copyFrom(new byte[10_000]));
    for (int i = 0; i < times; i++) {
      node.propose(KvCommand.put(put.build())).join();
    }
  }

  private static List<Long> members(ApiFixture fixture) {
    return fixture.machine.reader().alarms().stream().map(AlarmMember::getMemberID).toList();
  }

  @Test
  void aRaisedQuotaClearsTheAlarmEvenWithoutCompaction() throws IOException {
    try (var fixture =
        start(
            new HistoryRetention.All(),
            node -> {
              put(node, 2);
              raise(node, SELF, 20_000);
            })) {
      Await.until("no alarm", () -> members(fixture).isEmpty());
      assertThat(fixture.machine.reader().compactedRevision()).isNegative();
    }
  }

  @Test
  void theLeaderKeepsTheAlarmsOfClientsAndOfAFullFollower() throws IOException {
    long follower = LocalNode.OTHER.value();
    try (var fixture =
        start(
            new HistoryRetention.WithinQuota(),
            node -> {
              put(node, 1);
              raise(node, follower, 5_000);
            })) {
      MaintenanceGrpc.newBlockingStub(fixture.channel).alarm(Alarm.withCause(alarm(SELF), 1));
      raise(fixture.node, REMOVED, 5_000);
      // Alarms are cleared oldest first, so the leader has then considered the other two.
      Await.until("the last alarm is cleared", () -> !members(fixture).contains(REMOVED));
      assertThat(members(fixture)).containsExactly(follower, SELF);
    }
  }

  @Test
  void theLeaderDiscardsTheHistoryThatHasFilledAFollower() throws IOException {
    try (var fixture =
        start(
            new HistoryRetention.WithinQuota(),
            node -> {
              put(node, 3);
              raise(node, LocalNode.OTHER.value(), 25_000);
            })) {
      Await.until("no alarm", () -> members(fixture).isEmpty());
      assertThat(fixture.machine.reader().sizeBytes()).isLessThan(20_000);
    }
  }

  @Test
  void aFollowerCompactsBeforeItIsFull() throws IOException {
    try (var fixture =
        start(
            new HistoryRetention.WithinQuota(),
            node -> {
              node.lead(LocalNode.OTHER);
              put(node, 8);
            })) {
      Await.until("a compaction", () -> fixture.machine.reader().compactedRevision() > 0);
    }
  }

  @Test
  void clientsCanRaiseOnlyKnownAlarmsUpToALimit() throws IOException {
    try (var fixture =
        start(
            new HistoryRetention.All(),
            node ->
                LongStream.range(0, MaintenanceService.MAX_ALARMS)
                    .forEach(id -> raise(node, id, Alarm.CLIENT)))) {
      var maintenance = MaintenanceGrpc.newBlockingStub(fixture.channel);
      assertThatThrownBy(() -> maintenance.alarm(alarm(REMOVED)))
          .hasMessageContaining("maximum of 256 alarms");
      assertThatThrownBy(() -> maintenance.alarm(alarm(SELF).toBuilder().setAlarmValue(99).build()))
          .hasMessageContaining("type is unknown");
    }
  }
}
