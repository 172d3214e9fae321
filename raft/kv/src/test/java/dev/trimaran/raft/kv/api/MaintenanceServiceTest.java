package dev.trimaran.raft.kv.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.DowngradeRequest;
import dev.trimaran.raft.client.etcd.HashKVRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.kv.machine.KvLimits;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MaintenanceServiceTest {

  @Test
  void responsesHaveTheFieldsThatEtcd36Added() throws IOException {
    try (var fixture = new ApiFixture()) {
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      var _ = KVGrpc.newBlockingStub(fixture.channel).put(put);
      var maintenance = MaintenanceGrpc.newBlockingStub(fixture.channel);

      var status = maintenance.status(StatusRequest.getDefaultInstance());
      assertThat(status.getStorageVersion()).isEqualTo("3.4.0");
      assertThat(status.getDbSizeQuota()).isEqualTo(KvLimits.DEFAULT.quotaBytes());
      assertThat(status.hasDowngradeInfo()).isTrue();
      var hash = HashKVRequest.newBuilder();
      assertThat(maintenance.hashKV(hash.build()).getHashRevision()).isEqualTo(2);
      assertThat(maintenance.hashKV(hash.setRevision(1).build()).getHashRevision()).isEqualTo(1);
      assertThat(maintenance.snapshot(SnapshotRequest.getDefaultInstance()).next().getVersion())
          .isEqualTo("3.4.0");
      assertThatThrownBy(() -> maintenance.downgrade(DowngradeRequest.getDefaultInstance()))
          .hasMessageContaining("FAILED_PRECONDITION")
          .hasMessageContaining("restore a snapshot");
    }
  }
}
