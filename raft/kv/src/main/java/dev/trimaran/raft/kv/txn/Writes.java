package dev.trimaran.raft.kv.txn;

import com.google.protobuf.Message;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.mvcc.WriteTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies puts, deletes and transactions. Each request is atomic, because it is fully validated
 * before the first change is made.
 */
public final class Writes {

  private final MvccStore store;
  private final LeaseTable leases;

  public Writes(MvccStore store, LeaseTable leases) {
    this.store = store;
    this.leases = leases;
  }

  /**
   * Applies a standalone put.
   *
   * @param value the bytes of the request's value, in an array that the store may keep
   */
  public Outcome put(PutRequest request, ByteBuffer value, ResultBudget budget) {
    try (WriteTransaction transaction = store.begin()) {
      // As in etcd, a standalone put checks its lease before its key. A put inside a transaction
      // checks its key first.
      KvError rejection =
          hasUnknownLease(request) ? KvError.LEASE_NOT_FOUND : rejection(transaction, request);
      if (rejection != null) {
        return Outcome.rejected(transaction.revision(), rejection);
      }
      PutResponse response = put(transaction, request, value, budget);
      return new Outcome(transaction.revision(), response, null);
    }
  }

  public Outcome deleteRange(DeleteRangeRequest request, ResultBudget budget) {
    try (WriteTransaction transaction = store.begin()) {
      Message response = deleteRange(transaction, request, budget);
      return new Outcome(transaction.revision(), response, null);
    }
  }

  /** Deletes the keys of a revoked lease, in key order and in a single revision. */
  public long deleteKeys(List<byte[]> sortedKeys) {
    store.counters().add(Counter.DELETES, sortedKeys.size());
    try (WriteTransaction transaction = store.begin()) {
      for (byte[] key : sortedKeys) {
        Version live = transaction.get(key);
        if (live != null) {
          transaction.delete(live);
        }
      }
      return transaction.revision();
    }
  }

  public Outcome txn(TxnRequest request, ResultBudget budget) {
    try (WriteTransaction transaction = store.begin()) {
      List<Boolean> path = new ArrayList<>();
      choose(request, transaction.revision(), path);
      // As in etcd 3.6, the first invalid operation determines the error.
      KvError rejection = check(request, new Path(path), transaction);
      if (rejection != null) {
        return Outcome.rejected(transaction.revision(), rejection);
      }
      Message response = run(transaction, request, new Path(path), budget);
      return new Outcome(transaction.revision(), response, null);
    }
  }

  /**
   * Executes the reads of a transaction at {@code revision}, and skips its writes. Any thread may
   * call this method.
   */
  public static Outcome readTxn(
      MvccStore store, TxnRequest request, long revision, ResultBudget budget) {
    boolean succeeded = Compares.allHold(store, revision, request.getCompareList());
    List<Message> responses = new ArrayList<>();
    for (RequestOp op : succeeded ? request.getSuccessList() : request.getFailureList()) {
      if (op.hasRequestRange()) {
        KvError rejection = Ranges.nestedRevisionError(store, op.getRequestRange(), revision);
        if (rejection != null) {
          return Outcome.rejected(revision, rejection);
        }
        Message range = Ranges.read(store, op.getRequestRange(), revision, budget);
        responses.add(Responses.operation(op, range, revision));
      } else if (op.hasRequestTxn()) {
        Outcome nested = readTxn(store, op.getRequestTxn(), revision, budget);
        if (nested.response() == null) {
          return nested;
        }
        responses.add(Responses.operation(op, nested.response(), revision));
      } else {
        responses.add(ResponseOp.getDefaultInstance());
      }
    }
    return new Outcome(revision, Responses.txn(succeeded, responses), null);
  }

  // ---- branch selection; all comparisons see the state from before the transaction

  /**
   * The branches chosen for a transaction and its nested transactions, in execution order. True
   * selects the success branch.
   */
  private static final class Path {
    private final List<Boolean> taken;
    private int next;

    Path(List<Boolean> taken) {
      this.taken = taken;
    }

    List<RequestOp> branch(TxnRequest request) {
      return taken.get(next) ? request.getSuccessList() : request.getFailureList();
    }

    boolean advance() {
      return taken.get(next++);
    }
  }

  private void choose(TxnRequest request, long revision, List<Boolean> path) {
    boolean holds = Compares.allHold(store, revision, request.getCompareList());
    path.add(holds);
    for (RequestOp op : holds ? request.getSuccessList() : request.getFailureList()) {
      if (op.hasRequestTxn()) {
        choose(op.getRequestTxn(), revision, path);
      }
    }
  }

  // ---- checks

  private @Nullable KvError check(TxnRequest request, Path path, WriteTransaction transaction) {
    List<RequestOp> ops = path.branch(request);
    path.advance();
    for (RequestOp op : ops) {
      KvError rejection =
          op.hasRequestTxn()
              ? check(op.getRequestTxn(), path, transaction)
              : error(transaction, op);
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  private @Nullable KvError error(WriteTransaction transaction, RequestOp op) {
    if (op.hasRequestPut()) {
      return rejection(transaction, op.getRequestPut());
    }
    return op.hasRequestRange()
        ? Ranges.nestedRevisionError(store, op.getRequestRange(), transaction.revision())
        : null;
  }

  private @Nullable KvError rejection(WriteTransaction transaction, PutRequest put) {
    boolean needsExistingKey = put.getIgnoreValue() || put.getIgnoreLease();
    if (needsExistingKey && transaction.get(put.getKey().toByteArray()) == null) {
      return KvError.KEY_NOT_FOUND;
    }
    return hasUnknownLease(put) ? KvError.LEASE_NOT_FOUND : null;
  }

  private boolean hasUnknownLease(PutRequest put) {
    return put.getLease() != 0 && !leases.contains(put.getLease());
  }

  // ---- changes

  private Message run(
      WriteTransaction transaction, TxnRequest request, Path path, ResultBudget budget) {
    List<RequestOp> ops = path.branch(request);
    boolean succeeded = path.advance();
    List<Message> responses = new ArrayList<>(ops.size());
    for (RequestOp op : ops) {
      budget.addOperation();
      Message response =
          switch (op.getRequestCase()) {
            case REQUEST_PUT -> {
              PutRequest put = op.getRequestPut();
              yield put(transaction, put, ByteBuffer.wrap(put.getValue().toByteArray()), budget);
            }
            case REQUEST_DELETE_RANGE ->
                deleteRange(transaction, op.getRequestDeleteRange(), budget);
            case REQUEST_RANGE ->
                Ranges.read(store, op.getRequestRange(), transaction.revision(), budget);
            case REQUEST_TXN -> run(transaction, op.getRequestTxn(), path, budget);
            case REQUEST_NOT_SET -> null;
          };
      responses.add(
          response == null
              ? ResponseOp.getDefaultInstance()
              : Responses.operation(op, response, transaction.revision()));
    }
    return Responses.txn(succeeded, responses);
  }

  private PutResponse put(
      WriteTransaction transaction, PutRequest put, ByteBuffer given, ResultBudget budget) {
    byte[] key = put.getKey().toByteArray();
    Version before = transaction.get(key);
    long lease = put.getIgnoreLease() && before != null ? before.lease() : put.getLease();
    ByteBuffer value =
        put.getIgnoreValue() && before != null
            ? ByteBuffer.wrap(Ranges.valueOf(before).toByteArray())
            : given;
    byte[] storedKey = transaction.put(key, value, lease);
    store.counters().add(Counter.PUTS, 1);
    leases.moveKey(storedKey, before == null ? 0 : before.lease(), lease);
    var response = PutResponse.newBuilder();
    if (put.getPrevKv() && before != null) {
      budget.keyValues(List.of(before), true).forEach(response::setPrevKv);
    }
    return response.build();
  }

  private Message deleteRange(
      WriteTransaction transaction, DeleteRangeRequest request, ResultBudget budget) {
    KeySpan span = Ranges.span(request.getKey(), request.getRangeEnd());
    store.counters().add(Counter.DELETES, 1);
    List<Version> victims = new ArrayList<>();
    store.scan(span, transaction.writeRevision(), victims::add);
    var response = DeleteRangeResponse.newBuilder().setDeleted(victims.size());
    for (Version victim : victims) {
      transaction.delete(victim);
      leases.moveKey(victim.key(), victim.lease(), 0);
    }
    if (!request.getPrevKv()) {
      return response.build();
    }
    budget.addHeap((long) LazyMessage.REFERENCE_BYTES * victims.size());
    List<KeyValue> kvs = budget.keyValues(victims, true);
    return kvs.size() <= LazyMessage.MAX_EAGER_ITEMS
        ? response.addAllPrevKvs(kvs).build()
        : LazyMessage.with(response.build(), DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, kvs);
  }

  /**
   * Returns whether a transaction, including its nested transactions, contains no put or delete.
   */
  public static boolean isReadOnly(TxnRequest request) {
    return isReadOnly(request.getSuccessList()) && isReadOnly(request.getFailureList());
  }

  /**
   * Returns whether any branch of a transaction contains a put, even a branch that is not taken.
   */
  public static boolean containsPut(TxnRequest request) {
    return containsPut(request.getSuccessList()) || containsPut(request.getFailureList());
  }

  private static boolean containsPut(List<RequestOp> ops) {
    return ops.stream()
        .anyMatch(
            op -> op.hasRequestPut() || (op.hasRequestTxn() && containsPut(op.getRequestTxn())));
  }

  private static boolean isReadOnly(List<RequestOp> ops) {
    for (RequestOp op : ops) {
      boolean reads =
          switch (op.getRequestCase()) {
            case REQUEST_RANGE, REQUEST_NOT_SET -> true;
            case REQUEST_TXN -> isReadOnly(op.getRequestTxn());
            case REQUEST_PUT, REQUEST_DELETE_RANGE -> false;
          };
      if (!reads) {
        return false;
      }
    }
    return true;
  }
}
