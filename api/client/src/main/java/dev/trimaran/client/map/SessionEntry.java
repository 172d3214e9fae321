package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.Registration;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.SessionLease;
import dev.trimaran.client.session.Worker;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A map entry that is attached to the session's lease, and after a loss to the next lease. */
final class SessionEntry implements Registration {
  private static final Logger LOG = LoggerFactory.getLogger(SessionEntry.class);

  private final Maps maps;
  private final Writer writer;
  private final ByteString key;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /** The lost leases that may still have the entry. Empty unless the worker must restore it. */
  private final Set<Long> lostLeases = new HashSet<>();

  /** The lease that retains the key until {@link #isClosed}. Both change under this monitor. */
  private volatile SessionLease lease;

  private boolean isClosed;

  /** The value to restore: the registered value, or this client's latest update. */
  private volatile ByteString value;

  private SessionEntry(Maps maps, Writer writer, ByteString key, ByteString value) {
    this.maps = maps;
    this.writer = writer;
    this.key = key;
    this.value = value;
    lease = maps.session.lease();
    lease.retain(key);
  }

  static SessionEntry register(Maps maps, Writer writer, ByteString key, ByteString value) {
    var entry = new SessionEntry(maps, writer, key, value);
    try {
      entry.create();
      Worker worker = maps.workers.start("registration of " + key.toStringUtf8(), entry::maintain);
      var _ = entry.closed.thenRun(worker::close);
    } catch (RuntimeException e) {
      entry.lease.release(key); // If the put is applied after all, the sweep removes the entry.
      throw e;
    }
    SessionEntry replaced = maps.registrations.put(key, entry);
    if (replaced != null) {
      replaced.close();
    }
    return entry;
  }

  private void create() {
    try {
      writer.write(putting());
    } catch (TrimaranException e) {
      if (!Store.is(e, EtcdError.LEASE_NOT_FOUND)) {
        throw e;
      }
      lease.lose();
      moveTo(maps.session.lease());
      writer.write(putting());
    }
  }

  private RequestOp putting() {
    return Requests.put(key, value, lease.id());
  }

  /** Records the value of a successful write that has left the key attached to a lease. */
  void written(PutRequest put) {
    if (put.getIgnoreLease() || put.getLease() != 0) {
      value = put.getValue();
    }
  }

  private synchronized boolean moveTo(SessionLease next) {
    if (!isClosed) {
      next.retain(key);
      lease.release(key);
      lease = next;
    }
    return !isClosed;
  }

  private void maintain(Worker worker) throws InterruptedException {
    if (lostLeases.isEmpty()) {
      lease.awaitLoss(Long.MAX_VALUE);
      listeners.forEach(
          Thread.ofVirtual()
                  .name("trimaran-registration-lost")
                  .uncaughtExceptionHandler(
                      (thread, e) -> LOG.error("A loss listener of {} failed", this, e))
              ::start);
    }
    lostLeases.add(lease.id());
    if (!writer.fences().stream().allMatch(LockHandle::isHeld)) {
      close();
    } else if (moveTo(maps.session.lease()) && !writer.update(key, this::restore)) {
      LOG.warn("The {} is not restored, because another writer has taken its key", this);
      close();
    }
    lostLeases.clear();
    worker.recovered();
  }

  /**
   * With the current lease, the key stems from an attempt whose reply was lost, or from a later
   * registration.
   */
  private Writer.Step<Boolean> restore(Optional<KeyValue> current) {
    boolean isAttached = current.isPresent() && current.get().getLease() == lease.id();
    boolean isFree = current.isEmpty() || lostLeases.contains(current.get().getLease());
    return isFree && !isAttached
        ? new Writer.Step<>(Optional.of(putting()), true)
        : new Writer.Step<>(Optional.empty(), isAttached);
  }

  @Override
  public void onLost(Runnable listener) {
    listeners.add(Objects.requireNonNull(listener, "listener"));
  }

  @Override
  public void close() {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
    }
    closed.complete(true);
    maps.registrations.remove(key, this);
    lease.release(key);
    try {
      lease.sweep(key);
    } catch (TrimaranException e) {
      LOG.debug("The removal of the {} is left to the sweep", this, e);
    }
  }

  @Override
  public String toString() {
    return "registration of " + key.toStringUtf8();
  }
}
