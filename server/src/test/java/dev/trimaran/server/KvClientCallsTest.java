package dev.trimaran.server;

import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseStatus;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the calls of the Java client against a real server. */
@Tag("slow")
class KvClientCallsTest {

  @Test
  void eachCallHasItsDocumentedEffect(@TempDir Path directory) {
    try (var cluster = new InProcessCluster(directory, 1).startAll();
        var client =
            KvClient.connect(
                KvClientConfig.of(List.of(cluster.address(1, Port.CLIENT)))
                    .withTimeout(Await.TIMEOUT))) {
      assertThat(join(client.members()).getMembers(0).getID())
          .isEqualTo(join(client.status()).getLeader());
      aLeaseOwnsItsKeys(client);
      aCompactionDiscardsADeletedKey(client);
    }
  }

  private static void aLeaseOwnsItsKeys(KvClient client) {
    long lease =
        join(client.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())).getID();
    var put = PutRequest.newBuilder().setKey(bytes("leased")).setLease(lease);
    join(
        client.txn(
            TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)).build()));
    var withKeys = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
    assertThat(join(client.leaseTimeToLive(withKeys)).getKeysList())
        .containsExactly(bytes("leased"));
    assertThat(join(client.keepAlive(lease)).getTTL()).isEqualTo(600);
    assertThat(join(client.leases()).getLeasesList())
        .map(LeaseStatus::getID)
        .containsExactly(lease);
    join(client.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
    assertThat(join(client.get("leased")).getCount()).isZero();
  }

  private static void aCompactionDiscardsADeletedKey(KvClient client) {
    long revision = join(client.put("key", "value")).getHeader().getRevision();
    var delete = DeleteRangeRequest.newBuilder().setKey(bytes("key")).build();
    assertThat(join(client.delete(delete)).getDeleted()).isOne();
    var earlier = RangeRequest.newBuilder().setKey(bytes("key")).setRevision(revision).build();
    assertThat(join(client.range(earlier)).getCount()).isOne();
    join(client.compact(CompactionRequest.newBuilder().setRevision(revision + 1).build()));
    assertThatThrownBy(() -> join(client.range(earlier))).hasMessageContaining("compacted");
  }
}
