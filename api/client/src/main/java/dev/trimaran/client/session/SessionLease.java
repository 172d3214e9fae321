package dev.trimaran.client.session;

import com.google.protobuf.ByteString;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/** One lease of a session, and the owners of its keys. This class is thread-safe. */
public final class SessionLease {
  private final Store store;
  private final long id;
  private final Validity validity;
  private final AtomicLong sequence = new AtomicLong();
  private final CompletableFuture<Boolean> lost = new CompletableFuture<>();

  /**
   * The numbers of deleted keys for which no write can still arrive. Reading a queue visits every
   * deleted name until compaction, so with a new name each time a busy lock would get ever slower.
   */
  final NavigableSet<Long> reusable = new ConcurrentSkipListSet<>();

  /** The keys of acquisitions. Each has exactly one owner. */
  final Map<ByteString, OwnedKey> owned = new ConcurrentHashMap<>();

  /** The number of owners, at least 1, of each key that the user has named. */
  private final Map<ByteString, Integer> retained = new ConcurrentHashMap<>();

  SessionLease(Store store, long id, Validity validity) {
    this.store = store;
    this.id = id;
    this.validity = validity;
  }

  public long id() {
    return id;
  }

  /** Returns false once the lease may have expired. */
  public boolean isValid() {
    return validity.remainingNanos(System.nanoTime()) > 0;
  }

  /** Waits until the lease is lost, and returns false after the timeout. */
  public boolean awaitLoss(long nanos) throws InterruptedException {
    return Store.completes(lost, nanos) || !isValid();
  }

  /** Waits for a reply, but not beyond the lease's validity. Returns whether it has arrived. */
  boolean await(CompletableFuture<?> reply, long nanos) throws InterruptedException {
    Store.completes(
        CompletableFuture.anyOf(reply, lost),
        Math.min(nanos, validity.remainingNanos(System.nanoTime())));
    return reply.isDone();
  }

  /** Marks the lease as lost, for example because the server does not know it. */
  public void lose() {
    validity.end();
    owned.values().forEach(OwnedKey::lose);
    lost.complete(true); // Last, because this starts the revocation.
  }

  /**
   * Reserves an unused key under a prefix. The caller writes the key, and must close the result.
   */
  public OwnedKey newKey(ByteString prefix, String suffix) {
    long number = Objects.requireNonNullElseGet(reusable.pollFirst(), sequence::incrementAndGet);
    var key = new OwnedKey(store, this, prefix, number, suffix);
    owned.put(key.bytes(), key);
    if (!isValid()) {
      key.lose();
    }
    return key;
  }

  /** Returns the owner of a key that {@link #newKey} has reserved and that is still in use. */
  public Optional<OwnedKey> owner(KeyValue found) {
    return Optional.ofNullable(owned.get(found.getKey()))
        .filter(key -> key.token() == found.getCreateRevision());
  }

  /** Protects a key from the sweep. Call this before attaching the key to the lease. */
  public void retain(ByteString key) {
    retained.merge(key, 1, Integer::sum);
  }

  /** Undoes one {@link #retain}. After the last, the sweep deletes the key if it has this lease. */
  public void release(ByteString key) {
    retained.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
  }

  /** Deletes a key if it has this lease and no owner, without waiting for the next sweep. */
  public void sweep(ByteString key) {
    if (hasOwner(key)) {
      return;
    }
    for (KeyValue found : store.upkeep().get(key).getKvsList()) {
      // An owner that appears after this check writes after the read, so the comparison fails.
      if (found.getLease() == id && !hasOwner(key)) {
        var delete =
            TxnRequest.newBuilder()
                .addCompare(Requests.modifiedAt(key, found.getModRevision()))
                .addSuccess(Requests.delete(key))
                .build();
        store.upkeep().writeIdempotent(client -> client.txn(delete));
      }
    }
  }

  boolean hasOwners() {
    return !owned.isEmpty() || !retained.isEmpty();
  }

  private boolean hasOwner(ByteString key) {
    return owned.containsKey(key) || retained.containsKey(key);
  }

  /** Returns the ID in hexadecimal, as etcdctl prints it. */
  @Override
  public String toString() {
    return Long.toHexString(id);
  }
}
