package dev.trimaran.client.session;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The key of one acquisition, from before its put until its removal. This class is thread-safe. */
public final class OwnedKey implements LockHandle {
  private static final Logger LOG = LoggerFactory.getLogger(OwnedKey.class);

  private enum End {
    RELEASED,
    LOST
  }

  private final Store store;
  private final SessionLease lease;
  private final ByteString key;
  private final long number;
  private final long reservedNanos = System.nanoTime();
  private final CompletableFuture<End> end = new CompletableFuture<>();
  private final CompletableFuture<Boolean> disowned = new CompletableFuture<>();

  /** The key's create revision, or 0 until its put is acknowledged. */
  private volatile long token;

  /** The writes that were sent without a reply, and so may still be applied. */
  private final AtomicInteger unanswered = new AtomicInteger();

  /** The key of this client that waits directly behind this one. */
  private volatile @Nullable OwnedKey successor;

  /** Whether no key is ahead of this one in its queue. That cannot change back. */
  private volatile boolean isFirst;

  OwnedKey(Store store, SessionLease lease, ByteString prefix, long number, String suffix) {
    this.store = store;
    this.lease = lease;
    this.key = prefix.concat(KvClient.bytes(lease + "-" + number + suffix));
    this.number = number;
  }

  public ByteString bytes() {
    return key;
  }

  public SessionLease lease() {
    return lease;
  }

  long ageNanos() {
    return System.nanoTime() - reservedNanos;
  }

  /**
   * Puts the key if the transaction's comparisons hold, which they must not once the key exists.
   * Afterwards, the token is positive if this or an earlier attempt has created the key. The put,
   * and a read of the key on failure, are appended to the given operations.
   */
  public TxnResponse create(TxnRequest.Builder transaction, ByteString value) {
    TxnRequest request =
        transaction
            .addSuccess(Requests.put(key, value, lease.id()))
            .addFailure(Requests.get(key))
            .build();
    TxnResponse response;
    try {
      response = write(store, client -> client.txn(request));
    } catch (TrimaranException e) {
      if (Store.is(e, EtcdError.LEASE_NOT_FOUND)) {
        lease.lose();
      }
      throw e;
    }
    if (response.getSucceeded()) {
      token = response.getHeader().getRevision();
    } else {
      response
          .getResponsesList()
          .getLast()
          .getResponseRange()
          .getKvsList()
          .forEach(found -> token = found.getCreateRevision());
    }
    return response;
  }

  /**
   * Reports a loss unless a read contains the key. A late put can recreate it with another token.
   */
  public void verify(List<KeyValue> read) {
    if (read.stream().noneMatch(found -> found.getCreateRevision() == token)) {
      lose();
    }
  }

  public void markFirst() {
    isFirst = true;
  }

  public boolean isFirst() {
    return isFirst;
  }

  /**
   * Lets the release of this key mark the next key in the queue as first, which saves it a read.
   */
  public void precede(OwnedKey next) {
    successor = next;
  }

  /** Completes when the key is lost, deleted, or left to the sweep. */
  public CompletableFuture<?> disowned() {
    return disowned;
  }

  @Override
  public long token() {
    return token;
  }

  @Override
  public String key() {
    return key.toStringUtf8();
  }

  @Override
  public boolean isHeld() {
    return lease.isValid() && !end.isDone();
  }

  @Override
  public void onLost(Runnable listener) {
    Objects.requireNonNull(listener, "listener");
    var _ =
        end.thenAccept(how -> {
          if (how == End.LOST) {
            Thread.ofVirtual()
                .name("trimaran-lock-lost")
                .uncaughtExceptionHandler(
                    (thread, e) -> LOG.error("A loss listener of {} failed", this, e))
                .start(listener);
          }
        });
  }

  void lose() {
    if (end.complete(End.LOST)) {
      disown(false);
    }
  }

  /** Removes the key in the background, after a failure that may or may not have created it. */
  public void abandon() {
    if (end.complete(End.RELEASED)) {
      Thread.ofVirtual().name("trimaran-lock-release").start(this::delete);
    }
  }

  @Override
  public void close() {
    // The monitor in isValid also orders this holder's writes before those of a local successor.
    if (!lease.isValid()) {
      lose();
    } else if (end.complete(End.RELEASED)) {
      if (token == 0) {
        disown(true);
      } else {
        delete();
      }
    }
  }

  private <R> R write(Store through, Function<KvClient, CompletableFuture<R>> request) {
    unanswered.incrementAndGet(); // After an interrupt, one more attempt can begin.
    R reply = through.writeIdempotent(request, attempt -> unanswered.incrementAndGet());
    unanswered.addAndGet(-2);
    return reply;
  }

  private void delete() {
    boolean isDeleted = false;
    boolean wasInterrupted = Thread.interrupted();
    try {
      OwnedKey next = successor;
      if (isFirst && next != null) {
        var request =
            TxnRequest.newBuilder()
                .addCompare(Requests.createdAt(next.key, next.token))
                .addSuccess(Requests.delete(key))
                .addFailure(Requests.delete(key))
                .build();
        if (write(store.upkeep(), client -> client.txn(request)).getSucceeded()) {
          next.markFirst();
        }
      } else {
        var request = DeleteRangeRequest.newBuilder().setKey(key).build();
        write(store.upkeep(), client -> client.delete(request));
      }
      isDeleted = true;
    } catch (TrimaranException e) {
      LOG.debug("The removal of {} is left to the sweep", this, e);
    } finally {
      disown(isDeleted);
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void disown(boolean isAbsent) {
    lease.owned.remove(key);
    successor = null;
    if (isAbsent && unanswered.get() == 0) {
      lease.reusable.add(number);
    }
    disowned.complete(true);
  }

  @Override
  public String toString() {
    return "LockHandle[key=" + key() + ", token=" + token + "]";
  }
}
