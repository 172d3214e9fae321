package dev.trimaran.server.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeRequest.SortTarget;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Orders the ties in a sorted range by key, because Go's sort, which etcd uses, is unstable for
 * more than {@value #STABLE} keys. If a limit truncates a group of ties, etcd returns an arbitrary
 * subset, so only the size and the sort value of that group are kept.
 */
final class Ties {

  /** Up to this many keys, Go uses an insertion sort, which is stable. */
  static final int STABLE = 12;

  private static final Comparator<KeyValue> BY_KEY =
      Comparator.comparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator());

  private Ties() {}

  /** Returns the reply to {@code request} without its nondeterministic parts. */
  static Message settled(Message request, Message reply) {
    if (request instanceof RangeRequest asked && reply instanceof RangeResponse told) {
      return range(asked, told);
    }
    return request instanceof TxnRequest asked && reply instanceof TxnResponse told
        ? txn(asked, told)
        : reply;
  }

  private static TxnResponse txn(TxnRequest asked, TxnResponse told) {
    List<RequestOp> ops = told.getSucceeded() ? asked.getSuccessList() : asked.getFailureList();
    TxnResponse.Builder settled = told.toBuilder();
    for (int i = 0; i < Math.min(ops.size(), told.getResponsesCount()); i++) {
      RequestOp op = ops.get(i);
      ResponseOp.Builder reply = settled.getResponsesBuilder(i);
      if (reply.hasResponseRange()) {
        reply.setResponseRange(range(op.getRequestRange(), reply.getResponseRange()));
      } else if (reply.hasResponseTxn()) {
        reply.setResponseTxn(txn(op.getRequestTxn(), reply.getResponseTxn()));
      }
    }
    return settled.build();
  }

  private static RangeResponse range(RangeRequest asked, RangeResponse told) {
    boolean sorted =
        asked.getSortTarget() != SortTarget.KEY && asked.getSortOrder() != SortOrder.UNRECOGNIZED;
    if (!sorted || told.getCount() <= STABLE) {
      return told;
    }
    RangeResponse.Builder settled = told.toBuilder().clearKvs();
    List<KeyValue> left = told.getKvsList();
    while (!left.isEmpty()) {
      int equals = 1;
      while (equals < left.size()
          && sortedBy(asked, left.get(equals)).equals(sortedBy(asked, left.getFirst()))) {
        equals++;
      }
      List<KeyValue> group = new ArrayList<>(left.subList(0, equals));
      group.sort(BY_KEY);
      if (told.getMore() && equals == left.size()) {
        group.replaceAll(kv -> sortedBy(asked, kv));
      }
      settled.addAllKvs(group);
      left = left.subList(equals, left.size());
    }
    return settled.build();
  }

  /**
   * Returns a pair with only the sort field, or with no field if the reply omits the sort field.
   */
  private static KeyValue sortedBy(RangeRequest asked, KeyValue kv) {
    KeyValue.Builder only = KeyValue.newBuilder();
    return switch (asked.getSortTarget()) {
      case KEY, UNRECOGNIZED -> only.setKey(kv.getKey()).build();
      case VERSION -> only.setVersion(kv.getVersion()).build();
      case CREATE -> only.setCreateRevision(kv.getCreateRevision()).build();
      case MOD -> only.setModRevision(kv.getModRevision()).build();
      case VALUE -> only.setValue(kv.getValue()).build();
    };
  }
}
