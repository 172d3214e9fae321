package dev.trimaran.client.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.KeyChange;
import dev.trimaran.client.session.OwnedKey;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The contenders for one name. This class is thread-safe. */
final class LockQueue {
  static final long FOREVER = Long.MAX_VALUE;

  /** Enough to find a neighbor, unless keys of nested names lie in between. */
  private static final int READ_LIMIT = 8;

  /** Some contenders, in the requested order, as of a revision. */
  record View(List<KeyValue> contenders, long revision) {}

  final String name;
  private final Store store;
  private final Session session;
  private final ByteString prefix;

  LockQueue(Store store, Session session, String name) {
    var unused = Names.escape(name); // Only validates: etcd's clients use the name as it is.
    this.store = store;
    this.session = session;
    this.name = name;
    this.prefix = KvClient.bytes(name + "/");
  }

  Optional<LockHandle> acquire(long waitNanos) {
    return acquire(ByteString.EMPTY, waitNanos, () -> {});
  }

  /** Returns empty after the wait. A waiter that loses its key or its session queues again. */
  Optional<LockHandle> acquire(ByteString value, long waitNanos, Runnable onQueued) {
    long deadline = System.nanoTime() + waitNanos; // May overflow; only differences are used.
    for (boolean isFirst = true; ; isFirst = false) {
      OwnedKey key = session.lease().newKey(prefix);
      try {
        if (contend(key, value, deadline, onQueued) && key.isHeld()) {
          return Optional.of(key);
        }
      } catch (InterruptedException e) {
        key.abandon();
        throw Store.interrupted();
      } catch (RuntimeException | Error e) {
        key.abandon();
        if (!(e instanceof TrimaranException failure
            && Store.is(failure, EtcdError.LEASE_NOT_FOUND))) {
          throw e;
        }
      }
      boolean wasLost = !key.isHeld();
      key.close();
      if (!wasLost || !isFirst && deadline - System.nanoTime() <= 0) {
        return Optional.empty();
      }
    }
  }

  private boolean contend(OwnedKey key, ByteString value, long deadline, Runnable onQueued)
      throws InterruptedException {
    RequestOp readNewest = RequestOp.newBuilder().setRequestRange(newest()).build();
    if (deadline - System.nanoTime() <= 0) {
      // A caller that does not wait stays out of the queue, where it would make a free lock look
      // taken.
      TxnResponse reply =
          key.create(
              TxnRequest.newBuilder().addCompare(Requests.isEmpty(prefix)).addFailure(readNewest),
              value);
      if (key.token() > 0 || !contenders(reply.getResponses(0).getResponseRange()).isEmpty()) {
        return key.token() > 0;
      }
    }
    TxnResponse reply =
        key.create(
            TxnRequest.newBuilder()
                .addCompare(Requests.createdAt(key.bytes(), 0))
                .addSuccess(readNewest),
            value);
    onQueued.run();
    RangeResponse before = reply.getResponses(0).getResponseRange();
    View ahead = new View(contenders(before), key.token());
    if (!reply.getSucceeded() || ahead.contenders.isEmpty() && before.getMore()) {
      ahead = readAhead(key);
    }
    while (!ahead.contenders.isEmpty()) {
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0 || !key.isHeld()) {
        return false;
      }
      KeyValue predecessor = ahead.contenders.getFirst();
      Optional<OwnedKey> local = key.lease().owner(predecessor);
      if (local.isPresent()) {
        Store.completes(CompletableFuture.anyOf(local.get().disowned(), key.disowned()), remaining);
      } else {
        KeyChange.await(
            store,
            KeyChange.after(ahead.revision, predecessor.getKey()),
            key.disowned(),
            remaining);
      }
      ahead = readAhead(key);
    }
    return true;
  }

  /**
   * Returns the contenders before a key, nearest first, and marks the key as lost if it is gone.
   */
  private View readAhead(OwnedKey key) {
    View view = read(newest().setMaxCreateRevision(key.token()), 2);
    key.verify(view.contenders);
    return new View(
        view.contenders.stream().filter(other -> !other.getKey().equals(key.bytes())).toList(),
        view.revision);
  }

  /** Returns the oldest contenders with their values. The first is the holder. */
  View oldest() {
    return read(newest().setSortOrder(RangeRequest.SortOrder.ASCEND).setKeysOnly(false), 1);
  }

  /** Waits until the holder in a result of {@link #oldest}, or its value, may have changed. */
  void awaitChange(View view) throws InterruptedException {
    var watch =
        view.contenders.isEmpty()
            ? KeyChange.after(view.revision, prefix).setRangeEnd(Requests.endOf(prefix))
            : KeyChange.after(view.revision, view.contenders.getFirst().getKey());
    KeyChange.await(store, watch, new CompletableFuture<>(), FOREVER);
  }

  private View read(RangeRequest.Builder request, int needed) {
    RangeResponse reply = store.range(request.build());
    if (reply.getMore() && contenders(reply).size() < needed) {
      reply = store.range(request.clearLimit().build());
    }
    return new View(contenders(reply), reply.getHeader().getRevision());
  }

  private RangeRequest.Builder newest() {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(Requests.endOf(prefix))
        .setSortTarget(RangeRequest.SortTarget.CREATE)
        .setSortOrder(RangeRequest.SortOrder.DESCEND)
        .setKeysOnly(true)
        .setLimit(READ_LIMIT);
  }

  /** Omits the keys of nested names, such as those of {@code a/b} in the range of {@code a}. */
  private List<KeyValue> contenders(RangeResponse reply) {
    return reply.getKvsList().stream()
        .filter(found -> !found.getKey().substring(prefix.size()).toStringUtf8().contains("/"))
        .toList();
  }
}
