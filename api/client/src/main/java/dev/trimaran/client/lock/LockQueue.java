package dev.trimaran.client.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.lock.Contenders.View;
import dev.trimaran.client.queue.PerKey;
import dev.trimaran.client.retry.Deadline;
import dev.trimaran.client.session.KeyChange;
import dev.trimaran.client.session.OwnedKey;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The contenders for one name. This class is thread-safe. */
final class LockQueue {
  static final long FOREVER = Long.MAX_VALUE;

  /**
   * Further threads of a client wait inside it, because each release costs a read of the whole
   * queue.
   */
  private static final int MAX_WAITERS = 32;

  /** The state that the queues of one client share. */
  static final class Shared {
    final PerKey<Semaphore> waiters = new PerKey<>(() -> new Semaphore(MAX_WAITERS, true));
    final Map<ByteString, List<ByteString>> largeDirectories = new ConcurrentHashMap<>();
    final Namespace namespace;

    Shared(Namespace namespace) {
      this.namespace = namespace;
    }
  }

  final String name;
  private final Store store;
  private final Session session;
  private final ByteString prefix;
  private final Shared shared;

  LockQueue(Store store, Session session, Shared shared, String name) {
    var _ = Names.escape(name); // Only validates: etcd's clients use the name as it is.
    this.store = store;
    this.session = session;
    this.name = name;
    this.shared = shared;
    this.prefix = KvClient.bytes(name + "/");
  }

  Optional<LockHandle> acquire(long waitNanos) {
    return acquire(ByteString.EMPTY, waitNanos, () -> {});
  }

  /** Returns empty after the wait. A waiter that loses its key or its session queues again. */
  Optional<LockHandle> acquire(ByteString value, long waitNanos, Runnable onQueued) {
    Deadline deadline = Deadline.after(Duration.ofNanos(waitNanos));
    Semaphore places = shared.waiters.enter(name);
    try {
      if (!places.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) {
        return Optional.empty();
      }
      try {
        return queue(value, deadline, onQueued);
      } finally {
        places.release();
      }
    } catch (InterruptedException e) {
      throw Store.interrupted();
    } finally {
      shared.waiters.leave(name);
    }
  }

  private Optional<LockHandle> queue(ByteString value, Deadline deadline, Runnable onQueued) {
    for (boolean isFirst = true; ; isFirst = false) {
      OwnedKey key = session.lease().newKey(prefix, shared.namespace.suffix());
      try {
        if (contend(key, value, deadline, onQueued) && key.isHeld()) {
          key.markFirst();
          return Optional.of(key);
        }
      } catch (InterruptedException e) {
        key.abandon();
        throw Store.interrupted();
      } catch (RuntimeException | Error e) {
        key.abandon();
        if (e instanceof TrimaranException failure && Store.is(failure, EtcdError.NO_SPACE)) {
          throw RequestErrors.storeIsFull().causedBy(e);
        }
        if (!(e instanceof TrimaranException failure
            && Store.is(failure, EtcdError.LEASE_NOT_FOUND))) {
          throw e;
        }
      }
      boolean wasLost = !key.isHeld();
      key.close();
      if (!wasLost || !isFirst && deadline.hasPassed()) {
        return Optional.empty();
      }
    }
  }

  private boolean contend(OwnedKey key, ByteString value, Deadline deadline, Runnable onQueued)
      throws InterruptedException {
    Contenders contenders = contenders();
    if (deadline.hasPassed()) {
      // A caller that does not wait stays out of the queue, where it would make a free lock look
      // taken.
      TxnResponse reply =
          key.create(
              TxnRequest.newBuilder()
                  .addAllCompare(contenders.areAbsent())
                  .addAllFailure(contenders.readNewest()),
              value);
      if (key.token() > 0) {
        return true;
      }
      Optional<View> taken =
          contenders.newestIn(reply).filter(view -> !view.contenders().isEmpty());
      if (taken.isPresent()) {
        checkNamespace(taken.get());
        return false;
      }
    }
    TxnResponse reply =
        key.create(
            TxnRequest.newBuilder()
                .addCompare(Requests.createdAt(key.bytes(), 0))
                .addAllSuccess(contenders.readNewest()),
            value);
    View ahead =
        Optional.of(reply)
            .filter(TxnResponse::getSucceeded)
            .flatMap(contenders::newestIn)
            .orElseGet(() -> readAhead(key));
    checkNamespace(ahead);
    onQueued.run();
    // Only once, because unrelated deletions under the prefix end that wait too.
    boolean mayFollowQueue = true;
    while (!ahead.contenders().isEmpty()) {
      long remaining = deadline.remainingNanos();
      if (remaining <= 0 || !key.isHeld()) {
        return false;
      }
      KeyValue predecessor = ahead.contenders().getFirst();
      Optional<OwnedKey> local = key.lease().owner(predecessor);
      if (local.isPresent()) {
        local.get().precede(key);
        Store.completes(CompletableFuture.anyOf(local.get().disowned(), key.disowned()), remaining);
      } else if (ahead.isComplete() && mayFollowQueue) {
        mayFollowQueue = false;
        Departures.await(store, prefix, ahead, key, remaining);
      } else {
        KeyChange.await(
            store,
            KeyChange.after(ahead.revision(), predecessor.getKey()),
            key.disowned(),
            remaining);
      }
      if (key.isFirst()) {
        return true;
      }
      ahead = readAhead(key);
      checkNamespace(ahead);
    }
    return true;
  }

  /** Reads the head of the queue only if a contender ahead may belong to another namespace. */
  private void checkNamespace(View ahead) {
    Namespace namespace = shared.namespace;
    if (!ahead.contenders().stream().allMatch(namespace::owns) && !namespace.shares(name)) {
      View head = contenders().read(RangeRequest.SortOrder.ASCEND, 0, 1);
      namespace.check(
          name,
          Stream.concat(head.contenders().stream(), ahead.contenders().reversed().stream())
              .toList());
    }
  }

  /**
   * Returns the contenders before a key, nearest first, and marks the key as lost if it is gone.
   */
  private View readAhead(OwnedKey key) {
    View view = contenders().read(RangeRequest.SortOrder.DESCEND, key.token(), 2);
    key.verify(view.contenders());
    return new View(
        view.contenders().stream().filter(other -> !other.getKey().equals(key.bytes())).toList(),
        view.revision(),
        view.isComplete());
  }

  /**
   * Returns the holder with its value. A read of the values in the range would include nested
   * entries.
   */
  View oldest() {
    while (true) {
      View keys = contenders().read(RangeRequest.SortOrder.ASCEND, 0, 1);
      if (keys.contenders().isEmpty()) {
        return keys;
      }
      shared.namespace.check(name, List.of(keys.contenders().getFirst()));
      var request =
          RangeRequest.newBuilder()
              .setKey(keys.contenders().getFirst().getKey())
              .setRevision(keys.revision());
      try {
        return new View(store.range(request.build()).getKvsList(), keys.revision());
      } catch (TrimaranException e) {
        if (!Store.is(e, EtcdError.COMPACTED)) {
          throw e;
        }
      }
    }
  }

  /** Waits until the holder in a result of {@link #oldest}, or its value, may have changed. */
  void awaitChange(View view) throws InterruptedException {
    var watch =
        view.contenders().isEmpty()
            ? KeyChange.after(view.revision(), prefix).setRangeEnd(Requests.endOf(prefix))
            : KeyChange.after(view.revision(), view.contenders().getFirst().getKey());
    KeyChange.await(store, watch, new CompletableFuture<>(), FOREVER);
  }

  private Contenders contenders() {
    return new Contenders(store, prefix, shared.largeDirectories);
  }
}
