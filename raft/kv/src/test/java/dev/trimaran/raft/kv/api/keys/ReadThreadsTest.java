package dev.trimaran.raft.kv.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.api.LocalNode;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadThreadsTest {

  private static final int FEW = ReadThreads.MAX_SHORT_SCAN_KEYS;
  private static final int MANY = FEW + 1;

  private final KvMachine machine = new KvMachine(KvLimits.DEFAULT);
  private final LocalNode node = new LocalNode(machine);
  private final ReadThreads threads = new ReadThreads(machine.reader());

  @BeforeEach
  void fill() {
    for (int i = 0; i < MANY; i++) {
      node.propose(KvCommand.put(PutRequest.newBuilder().setKey(key(i)).build())).join();
    }
  }

  @Test
  void shortReadsStayOnTheCallingThread() {
    assertThat(isInline(range(MANY).clearRangeEnd())).isTrue();
    assertThat(isInline(range(FEW).setLimit(1))).isTrue();
    assertThat(isInline(range(FEW).setCountOnly(true))).isTrue();
    assertThat(isInline(TxnRequest.newBuilder().addSuccess(count(FEW)))).isTrue();
  }

  @Test
  void longReadsLeaveTheCallingThreadEvenIfTheirResultIsSmall() {
    assertThat(isInline(range(FEW))).isFalse();
    assertThat(isInline(range(MANY).setLimit(1))).isFalse();
    assertThat(isInline(range(MANY).setCountOnly(true))).isFalse();
    assertThat(isInline(TxnRequest.newBuilder().addSuccess(count(MANY)).addSuccess(count(1))))
        .isFalse();
    assertThat(isInline(TxnRequest.newBuilder().addFailure(count(MANY)))).isFalse();
    var compare = Compare.newBuilder().setKey(key(0)).setRangeEnd(key(MANY));
    assertThat(isInline(TxnRequest.newBuilder().addCompare(compare))).isFalse();
  }

  @Test
  void deletedKeysCountOnlyAtARevisionThatHasThem() {
    var all = DeleteRangeRequest.newBuilder().setKey(key(0)).setRangeEnd(key(MANY));
    node.propose(KvCommand.deleteRange(all.build())).join();

    assertThat(isInline(range(MANY).setLimit(1))).isTrue();
    long before = machine.reader().revision() - 1;
    assertThat(isInline(range(MANY).setLimit(1).setRevision(before))).isFalse();
  }

  private boolean isInline(RangeRequest.Builder range) {
    return isInline(threads.executor(range.build()));
  }

  private boolean isInline(TxnRequest.Builder txn) {
    return isInline(threads.executor(txn.build()));
  }

  private static boolean isInline(Executor executor) {
    return CompletableFuture.supplyAsync(Thread::currentThread, executor)
        .join()
        .equals(Thread.currentThread());
  }

  private static RequestOp.Builder count(int keys) {
    return RequestOp.newBuilder().setRequestRange(range(keys).setCountOnly(true));
  }

  private static RangeRequest.Builder range(int keys) {
    return RangeRequest.newBuilder().setKey(key(0)).setRangeEnd(key(keys));
  }

  private static ByteString key(int number) {
    return ByteString.copyFromUtf8("k" + (10_000 + number));
  }
}
