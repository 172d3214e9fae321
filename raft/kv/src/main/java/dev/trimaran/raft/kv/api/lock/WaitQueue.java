package dev.trimaran.raft.kv.api.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeRequest.SortTarget;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.txn.Ranges;
import dev.trimaran.raft.kv.watch.WatchSpec;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of clients that are competing for one lock or election. Each client writes the key
 * {@code NAME/LEASE}, where NAME is the name of the lock or election and LEASE is the client's
 * lease ID in hexadecimal. The client whose key was created first is the <em>owner</em>: it holds
 * the lock or has won the election. etcd's client libraries and {@code etcdctl lock} use the same
 * key layout, so a lock that they hold also blocks callers of the Lock service, and vice versa.
 *
 * <p>The queue is kept entirely in the store, so it survives a leader change and the loss of any
 * node. A waiting client watches only its predecessor's key and its own key, so releasing a lock
 * wakes up only one client.
 */
final class WaitQueue {

  private static final Logger LOG = LoggerFactory.getLogger(WaitQueue.class);

  /**
   * The TTL of the lease that is granted automatically if a request specifies no lease, as in etcd.
   * Such a lease is never renewed.
   */
  private static final long DEFAULT_TTL_SECONDS = 60;

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** etcd's error for a waiter whose key was deleted, usually because its lease has expired. */
  private static final Status KEY_LOST =
      Status.UNKNOWN.withDescription("mutex: session is expired");

  private final LocalClient store;
  private final ByteString prefix;
  private final ByteString prefixEnd;

  WaitQueue(LocalClient store, ByteString name) {
    this.store = store;
    this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    // '0' is the character that follows '/'.
    this.prefixEnd = name.concat(ByteString.copyFromUtf8("0"));
  }

  /**
   * The result of acquiring a lock or winning an election: the owner's key, and the header of the
   * response that showed this key at the head of the queue.
   */
  record Ownership(KeyValue key, ResponseHeader header) {}

  /**
   * Joins the queue and waits until the caller is the owner. If the queue already contains a key
   * for the caller's lease, that key keeps its position, so a client can retry a failed call on any
   * node.
   *
   * <p>The key is written even if it already exists. The reason is that an earlier, canceled call
   * may still be about to delete the key in {@link #remove}. That method deletes the key only if
   * its modification revision is unchanged, so writing the key again prevents the deletion.
   */
  Ownership acquire(BlockingCall<?> call, long requestedLease, ByteString value) {
    long lease = requestedLease == 0 ? store.grantLease(DEFAULT_TTL_SECONDS) : requestedLease;
    ByteString key = prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    var put = PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
    TxnRequest join =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .addSuccess(read(RangeRequest.newBuilder().setKey(key).setKeysOnly(true)))
            .addSuccess(read(first(SortOrder.ASCEND).setKeysOnly(true)))
            .build();
    TxnResponse joined = store.txn(join);
    KeyValue ownKey = joined.getResponses(1).getResponseRange().getKvs(0);
    boolean owns = joined.getResponses(2).getResponseRange().getKvs(0).getKey().equals(key);
    boolean wasAlreadyOwner = owns && ownKey.getVersion() > 1;
    if (!wasAlreadyOwner) {
      call.onAbort(() -> remove(ownKey));
    }
    call.require(access -> access.checkTxn(join));
    return new Ownership(ownKey, owns ? joined.getHeader() : awaitTurn(call, ownKey));
  }

  /**
   * Waits until the given key is at the head of the queue. The reads are linearizable, because a
   * lagging node could otherwise grant the lock to a client whose lease has expired.
   */
  private ResponseHeader awaitTurn(BlockingCall<?> call, KeyValue ownKey) {
    var predecessor = first(SortOrder.DESCEND).setMaxCreateRevision(ownKey.getCreateRevision() - 1);
    TxnRequest check =
        TxnRequest.newBuilder()
            .addCompare(createdAt(ownKey.getKey(), ownKey.getCreateRevision()))
            .addSuccess(read(predecessor.setKeysOnly(true)))
            .build();
    while (true) {
      TxnResponse state = txnWithRetries(check, call::checkActive);
      if (!state.getSucceeded()) {
        throw KEY_LOST.asRuntimeException();
      }
      RangeResponse ahead = state.getResponses(0).getResponseRange();
      if (ahead.getKvsCount() == 0) {
        return state.getHeader();
      }
      long next = state.getHeader().getRevision() + 1;
      call.awaitEvent(List.of(deletion(ahead.getKvs(0), next), deletion(ownKey, next)));
    }
  }

  /** Deletes the key of an aborted call, unless a later call has written the key again. */
  private void remove(KeyValue ownKey) {
    var unchanged =
        Compare.newBuilder()
            .setKey(ownKey.getKey())
            .setTarget(Compare.CompareTarget.MOD)
            .setModRevision(ownKey.getModRevision());
    try {
      txnWithRetries(
          TxnRequest.newBuilder().addCompare(unchanged).addSuccess(delete(ownKey.getKey())).build(),
          () -> {});
    } catch (StatusRuntimeException e) {
      LOG.debug(
          "could not delete the key of an aborted lock or election call; it remains until its lease"
              + " expires: {}",
          e.getMessage());
    }
  }

  /**
   * Retries an idempotent transaction for as long as the cluster has no leader or is overloaded.
   */
  private TxnResponse txnWithRetries(TxnRequest request, Runnable beforeAttempt) {
    while (true) {
      beforeAttempt.run();
      try {
        return store.txn(request);
      } catch (StatusRuntimeException e) {
        if (!Statuses.is(e, KvError.TIMEOUT)
            && !Statuses.is(e, KvError.LEADER_CHANGED)
            && !Statuses.is(e, KvError.TOO_MANY_REQUESTS)) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      }
    }
  }

  /**
   * Reads the owner's key with a linearizable read. The response contains no key if the queue is
   * empty.
   */
  RangeResponse owner() {
    return store.range(first(SortOrder.ASCEND).build());
  }

  /**
   * Waits for the next change that may affect the owner or the owner's value, and reads the owner
   * as of that change. If the revision of that change has already been compacted, reads the current
   * owner instead.
   *
   * @param seen the previous result of this method or of {@link #owner}; only later changes are
   *     considered
   */
  RangeResponse nextOwner(BlockingCall<?> call, RangeResponse seen) {
    call.require(access -> access.checkRead(prefix, prefixEnd));
    KeySpan keys = seen.getKvsCount() == 0 ? Ranges.span(prefix, prefixEnd) : span(seen.getKvs(0));
    long next = seen.getHeader().getRevision() + 1;
    long revision = call.awaitEvent(List.of(new WatchSpec(keys, next, false, false, false)));
    try {
      RangeResponse atRevision =
          store.range(first(SortOrder.ASCEND).setRevision(revision).setSerializable(true).build());
      return atRevision.toBuilder()
          .setHeader(atRevision.getHeader().toBuilder().setRevision(revision))
          .build();
    } catch (StatusRuntimeException e) {
      if (!Statuses.is(e, KvError.COMPACTED)) {
        throw e;
      }
      return store.range(first(SortOrder.ASCEND).setSerializable(true).build());
    }
  }

  private RangeRequest.Builder first(SortOrder byCreateRevision) {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(prefixEnd)
        .setSortTarget(SortTarget.CREATE)
        .setSortOrder(byCreateRevision)
        .setLimit(1);
  }

  private static WatchSpec deletion(KeyValue key, long fromRevision) {
    return new WatchSpec(span(key), fromRevision, /* noPut= */ true, false, false);
  }

  private static KeySpan span(KeyValue key) {
    return Ranges.span(key.getKey(), ByteString.EMPTY);
  }

  private static RequestOp.Builder read(RangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestRange(range);
  }

  static RequestOp.Builder delete(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
  }

  /**
   * Returns a comparison that succeeds if the key still exists and was created at the given
   * revision.
   */
  static Compare.Builder createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setCreateRevision(revision == 0 ? -1 : revision); // 0 would match an absent key.
  }
}
