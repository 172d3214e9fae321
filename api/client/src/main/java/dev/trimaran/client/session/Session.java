package dev.trimaran.client.session;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.raft.client.KvClient;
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

  public Session(Store store, Duration ttl) {
    this.store = store;
    this.renewals = store.separate(ttl.dividedBy(3));
    this.ttl = ttl;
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
    // A grant that fails has used nearly the whole timeout, and must not start a second one.
    Retry.Attempts attempts = Retry.BACKOFF.within(store.timeout().dividedBy(2)).start();
    try {
      while (true) {
        try {
          return open();
        } catch (TrimaranException e) {
          if (!e.isTransient()
              || e instanceof TrimaranException.Unreachable u && u.isTls()
              || !attempts.pause()) {
            // An unused lease expires, so the unknown outcome of a grant does not concern the
            // caller.
            throw e.isDefinite() ? e : notOpened().causedBy(e);
          }
        }
      }
    } catch (InterruptedException e) {
      throw Store.interrupted();
    }
  }

  private SessionLease open() throws InterruptedException {
    if (!opening.tryLock(store.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
      throw notOpened();
    }
    try {
      if (isClosed) {
        throw Store.closed();
      }
      SessionLease known = current;
      if (known != null && known.isValid()) {
        return known;
      }
      var grant = LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build();
      long id =
          store
              .writeIdempotent(KvClient.bytes("session"), client -> client.leaseGrant(grant))
              .getID();
      // The grant may have waited for an election, which would leave little of the first TTL.
      var validity = new Validity(ttl, System.nanoTime());
      if (renewals.read(client -> client.keepAlive(id)).getTTL() <= 0) {
        throw notOpened();
      }
      return start(new SessionLease(store, id, validity), validity);
    } finally {
      opening.unlock();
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

  private static TrimaranException notOpened() {
    return TrimaranException.unavailable(
        "cannot open a session: the key-value store did not respond in time",
        "check trimaran status, then try again");
  }

  private void maintain(SessionLease lease, Validity validity) {
    try (var monitor = new KeyMonitor(store, lease)) {
      try {
        monitor.start();
        renewUntilLost(lease, validity);
      } finally {
        lease.lose();
      }
      var revoke = LeaseRevokeRequest.newBuilder().setID(lease.id()).build();
      store.writeIdempotent(KvClient.bytes("session"), client -> client.leaseRevoke(revoke));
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
    SessionLease lease = current;
    if (lease != null) {
      lease.lose();
    }
    Workers.join(renewers, ttl.compareTo(store.timeout()) < 0 ? ttl : store.timeout());
    renewers.forEach(Thread::interrupt);
    renewals.close();
  }
}
