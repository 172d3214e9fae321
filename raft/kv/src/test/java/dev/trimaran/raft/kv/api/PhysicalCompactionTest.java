package dev.trimaran.raft.kv.api;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PhysicalCompactionTest {

  @Test
  void anIdleFollowerFinishesItsOwnCompaction() throws IOException {
    try (var fixture = new ApiFixture(new KvLimits(1 << 20, 10, 1))) {
      fixture.node.lead(LocalNode.OTHER);
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      for (int i = 0; i < 10; i++) {
        fixture.node.propose(KvCommand.put(put)).join();
      }
      var compaction = CompactionRequest.newBuilder().setRevision(11).build();
      fixture.node.propose(KvCommand.compact(compaction)).join();

      Await.until("the history is freed", () -> fixture.machine.reader().isCompacted());
    }
  }
}
