package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.kv;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmRequest.AlarmAction;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which stores compact their history automatically when it nears the quota. */
@Tag("slow")
class DefaultCompactionTest {

  private static final int QUOTA_BYTES = 1 << 20;
  private static final String QUOTA = "--quota-bytes=" + QUOTA_BYTES;

  @TempDir private Path directory = Path.of("");

  @Test
  void aNewStoreKeepsItsHistoryUntilItNearsTheQuota() throws IOException {
    try (var cluster = new InProcessCluster(directory, 1, QUOTA).startAll()) {
      assertKeepsHistory(cluster, 1, 0.4);
      join(requireNonNull(cluster.host(1).groups().node(1)).takeSnapshot());
      cluster.stop(1);
      KvReader reader = kv(cluster.startAll().node(1)).reader();
      fill(cluster, 1, 0.8);
      Await.until("a compaction", () -> reader.compactedRevision() > 0);
      assertThat(reader.alarms()).isEmpty();
    }
  }

  @Test
  void onlyAnAlarmForLackOfSpaceIsDisarmed() {
    try (var cluster = new InProcessCluster(directory, 1, QUOTA).startAll()) {
      KvReader reader = kv(cluster.node(1)).reader();
      var alarm = AlarmRequest.newBuilder().setMemberID(1).setAlarm(AlarmType.NOSPACE);
      var node = requireNonNull(cluster.host(1).groups().node(1));
      fill(cluster, 1, 0.1);
      join(node.propose(KvCommand.alarm(alarm.setAction(AlarmAction.ACTIVATE).build())));
      assertKeepsHistory(cluster, 1, 0.1);
      assertThat(reader.alarms()).hasSize(1);
      join(node.propose(KvCommand.alarm(alarm.setAction(AlarmAction.DEACTIVATE).build())));

      var config = KvClientConfig.of(List.of(cluster.address(1, Port.CLIENT)));
      try (KvClient client = KvClient.connect(config.withTimeout(Await.TIMEOUT))) {
        assertThatThrownBy(() -> join(client.put("large", "v".repeat(QUOTA_BYTES - 50_000))))
            .hasMessageContaining("space exceeded");
        Await.until("a compaction", () -> reader.compactedRevision() > 0);
        Await.until("no alarm", () -> reader.alarms().isEmpty());
      }
    }
  }

  @Test
  void anExplicitSettingOverridesTheDefaultCompaction() {
    try (var cluster = new InProcessCluster(directory, 1, QUOTA)) {
      assertKeepsHistory(cluster.startAll("--auto-compaction-retention=0"), 1, 0.8);
    }
  }

  @Test
  void aNewMemberDoesNotEnableDefaultCompactionInAnOlderStore() throws IOException {
    try (var cluster = new InProcessCluster(directory, 1, QUOTA)) {
      cluster.start(1);
      NodeId founder = cluster.host(1).topology().self();
      // An earlier release publishes its name, and records nothing else.
      byte[] publish = KvCommand.publishMember(Member.newBuilder().setID(founder.value()).build());
      join(requireNonNull(cluster.host(1).groups().node(1)).propose(publish));
      cluster.awaitReady();
      Membership members = cluster.host(1).members();
      join(members.await(list -> list.members().getFirst().hasStarted()));
      NodeId added = join(members.add(NewMember.of("n2", cluster.address(2, Port.PEER)))).id();
      join(cluster.start(2, "--join=" + cluster.address(1, Port.PEER)).ready());
      join(members.await(list -> list.voters().contains(added) && list.isSettled()));
      join(cluster.host(2).members().remove(founder));
      cluster.stop(1);
      assertKeepsHistory(cluster, 2, 0.8);

      cluster.stop(2);
      KvReader reader = kv(cluster.start(2, "--auto-compaction-mode=bounded")).reader();
      Await.until("a compaction", () -> reader.compactedRevision() > 0);
    }
  }

  @Test
  void theEtcdCommandKeepsEtcdsDefault() {
    var settings = ResolvedSettings.of(Dialect.ETCD, List.of(), Map.of());
    assertThat(ConfigReader.read(settings).store().retention())
        .isEqualTo(new HistoryRetention.All());
  }

  private static void assertKeepsHistory(InProcessCluster cluster, int node, double share) {
    fill(cluster, node, share);
    Await.pause(Duration.ofSeconds(1)); // The leader considers a compaction five times a second.
    assertThat(kv(cluster.node(node)).reader().compactedRevision()).isLessThanOrEqualTo(0);
  }

  /** Overwrites one key until the history fills a fraction of the quota, or is compacted. */
  private static void fill(InProcessCluster cluster, int node, double share) {
    KvReader reader = kv(cluster.node(node)).reader();
    long before = reader.compactedRevision();
    var config = KvClientConfig.of(List.of(cluster.address(node, Port.CLIENT)));
    try (KvClient client = KvClient.connect(config.withTimeout(Await.TIMEOUT))) {
      while (reader.sizeBytes() < share * QUOTA_BYTES && reader.compactedRevision() == before) {
        join(client.put("k", "v".repeat(20_000)));
      }
    }
  }
}
