package dev.trimaran.client.session;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.retry.Deadline;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a lease on first use, renews it, and replaces it after a loss. This class is thread-safe.
 */
public final class Session implements AutoCloseable {
  /** Above this TTL, a new leader can restore an expiry time from before the last renewal. */
  public static final Duration MAX_TTL = Duration.ofMinutes(5);

  private static final Logger LOG = LoggerFactory.getLogger(Session.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Store store;

  /** Has its own connections, so that renewals never queue behind the application's requests. */
  private final Store renewals;

  private final Duration ttl;
  private final AtomicLong losses = new AtomicLong();
  private final ReentrantLock opening = new ReentrantLock();
  private final Set<Thread> renewers = ConcurrentHashMap.newKeySet();
  private volatile @Nullable SessionLease current;
  private volatile boolean isClosed;

  /** Why the last attempt to open a lease failed, for the threads whose time ran out behind it. */
  private volatile @Nullable TrimaranException lastFailure;

  public Session(Store store, Duration ttl) {
    this.store = store;
    this.renewals = store.separate(ttl.dividedBy(3));
    this.ttl = ttl;
    store.history().onReplaced(this::endLease);
  }

  /** Returns the number of leases that were lost before the session was closed. */
  public long losses() {
    return losses.get();
  }

  /** Returns the current lease, and opens a new lease if there is no valid one. */
  public SessionLease lease() {
    SessionLease lease = current;
    if (lease != null && lease.isValid()) {
      return lease;
    }
    TrimaranException earlier = lastFailure;
    Deadline deadline = store.newDeadline();
    try {
      return open(deadline);
    } catch (InterruptedException e) {
      throw Store.interrupted();
    } catch (TrimaranException e) {
      TrimaranException other = lastFailure;
      if (e.isTransient()
          && other instanceof TrimaranException.Unreachable
          && !other.equals(earlier)) {
        throw other.withHint(other.hint());
      }
      // An unused lease expires, so the unknown outcome of a grant does not concern the caller.
      throw e.isDefinite()
          ? e
          : (Store.is(e, EtcdError.NO_SPACE) ? RequestErrors.storeIsFull() : notOpened())
              .causedBy(e);
    }
  }

  private SessionLease open(Deadline deadline) throws InterruptedException {
    if (!opening.tryLock(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
      throw notOpened();
    }
    try {
      SessionLease lease = current;
      while (lease == null || !lease.isValid()) {
        lease = grant(deadline);
      }
      return lease;
    } catch (TrimaranException.Unreachable e) {
      lastFailure = e;
      throw e;
    } finally {
      opening.unlock();
    }
  }

  /** Returns null if the lease was half over before its first renewal was acknowledged. */
  private @Nullable SessionLease grant(Deadline deadline) {
    if (isClosed) {
      throw Store.closed();
    }
    var grant = LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build();
    long id =
        store.upkeep().until(deadline).writeIdempotent(client -> client.leaseGrant(grant)).getID();
    // The grant may have waited for an election, which would leave little of the first TTL.
    var validity = new Validity(ttl, System.nanoTime());
    boolean exists = renewals.until(deadline).read(client -> client.keepAlive(id)).getTTL() > 0;
    return exists && validity.remainingNanos(System.nanoTime()) > ttl.toNanos() / 2
        ? start(new SessionLease(store, id, validity), validity)
        : null;
  }

  private void endLease() {
    SessionLease lease = current;
    if (lease != null) {
      lease.lose();
    }
  }

  private synchronized SessionLease start(SessionLease lease, Validity validity) {
    if (isClosed) {
      throw Store.closed();
    }
    // A virtual thread could be starved by the application's computations.
    Thread renewer =
        Thread.ofPlatform()
            .daemon()
            .name("trimaran-session")
            .unstarted(() -> maintain(lease, validity));
    renewers.removeIf(thread -> !thread.isAlive());
    renewers.add(renewer);
    current = lease;
    renewer.start();
    return lease;
  }

  private TrimaranException notOpened() {
    return store.withProxyAdvice(
        TrimaranException.unavailable(
            "cannot open a session: the key-value store did not respond in time",
            "check trimaran status, then try again"));
  }

  private void maintain(SessionLease lease, Validity validity) {
    try (var monitor = new KeyMonitor(store.upkeep(), lease)) {
      try {
        monitor.start();
        renewUntilLost(lease, validity);
      } finally {
        lease.lose();
      }
      var revoke = LeaseRevokeRequest.newBuilder().setID(lease.id()).build();
      store.upkeep().writeIdempotent(client -> client.leaseRevoke(revoke));
    } catch (TrimaranException | InterruptedException e) {
      LOG.debug("The lease {} was not revoked; it expires if it still exists", lease, e);
    }
  }

  private void renewUntilLost(SessionLease lease, Validity validity) throws InterruptedException {
    String reason = "no renewal was acknowledged in time, or the lease was revoked";
    Throwable failure = null;
    while (!lease.awaitLoss(Math.max(RETRY_NANOS, validity.nanosUntilRenewal(System.nanoTime())))) {
      long sent = System.nanoTime();
      var reply = renewals.client().keepAlive(lease.id());
      if (!lease.await(reply, renewals.timeout().toNanos())) {
        continue;
      }
      if (reply.isCompletedExceptionally()) {
        failure = reply.exceptionNow();
      } else if (reply.resultNow().getTTL() > 0) {
        failure = null;
        validity.acknowledge(sent, System.nanoTime());
      } else {
        reason = "the lease has expired or was revoked";
        break;
      }
    }
    lease.lose(); // Before logging, which can block.
    if (!isClosed) {
      losses.incrementAndGet();
      LOG.warn(
          "The session {} and its locks are lost: {}. Later calls open a new session.",
          lease,
          reason,
          failure);
    }
  }

  /** Revokes the lease, and waits for that up to the timeout. Close the store afterwards. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    endLease();
    Workers.join(renewers, ttl.compareTo(store.timeout()) < 0 ? ttl : store.timeout());
    renewers.forEach(Thread::interrupt);
    renewals.close();
  }
}
