package dev.trimaran.raft.kv.machine;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.model.KvError;
import org.junit.jupiter.api.Test;

/** Requests at the limits of what protobuf can express. */
class ExtremeRequestsTest {

  private static final PutRequest PUT = PutRequest.newBuilder().setKey(copyFromUtf8("k")).build();

  private final KvMachine machine = new KvMachine(KvLimits.DEFAULT);

  @Test
  void theLargestLimitReturnsEveryKey() {
    machine.apply(1, 1, KvCommand.put(PUT));
    machine.batchApplied(1);
    var range = RangeRequest.newBuilder().setKey(PUT.getKey()).setLimit(Long.MAX_VALUE).build();
    var found = (RangeResponse) requireNonNull(machine.reader().range(range).response());
    assertThat(found.getKvsList()).hasSize(1);
  }

  /** Snapshots store results, so that a repeated proposal gets its original result. */
  @Test
  void theResultOfTheDeepestTransactionCanBeReadBack() {
    var txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(PUT));
    for (int depth = 2; depth < 100; depth += 2) {
      txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(txn));
    }
    KvResult result = machine.apply(1, 1, KvCommand.txn(txn.build()));
    assertThat(machine.decodeResult(result.encode()).response()).isEqualTo(result.response());
  }

  @Test
  void theFirstInvalidOperationOfATransactionDeterminesItsError() {
    var range = RangeRequest.newBuilder().setKey(PUT.getKey()).setRevision(1000);
    RequestOp future = RequestOp.newBuilder().setRequestRange(range).build();
    RequestOp leased = RequestOp.newBuilder().setRequestPut(PUT.toBuilder().setLease(7)).build();
    var rangeFirst = TxnRequest.newBuilder().addSuccess(future).addSuccess(leased).build();
    var putFirst = TxnRequest.newBuilder().addSuccess(leased).addSuccess(future).build();
    assertThat(machine.apply(1, 1, KvCommand.txn(rangeFirst)).error())
        .isEqualTo(KvError.FUTURE_REVISION);
    assertThat(machine.apply(2, 1, KvCommand.txn(putFirst)).error())
        .isEqualTo(KvError.LEASE_NOT_FOUND);
  }
}
