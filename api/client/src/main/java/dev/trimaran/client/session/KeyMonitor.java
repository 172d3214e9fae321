package dev.trimaran.client.session;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a lease's keys with their owners: reports deleted keys, and deletes keys without an
 * owner.
 */
final class KeyMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyMonitor.class);
  private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Most locks are released sooner, and never pay for a watch. */
  private static final long WATCH_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Each watch is a stream with its own probes. The sweep covers the remaining keys. */
  private static final int MAX_WATCHES = 64;

  private final Store store;
  private final SessionLease lease;
  private final Set<OwnedKey> watched = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(
          Thread.ofVirtual().name("trimaran-session-keys").factory());

  KeyMonitor(Store store, SessionLease lease) {
    this.store = store;
    this.lease = lease;
  }

  void start() {
    threads.execute(() -> repeat(SWEEP_NANOS, this::sweep));
    threads.execute(() -> repeat(WATCH_DELAY_NANOS, this::startWatches));
  }

  private void repeat(long pauseNanos, Runnable step) {
    try {
      while (!lease.awaitLoss(pauseNanos)) {
        try {
          step.run();
        } catch (TrimaranException e) {
          LOG.debug("Cannot check the keys of the lease {}; retrying", lease, e);
        }
      }
    } catch (InterruptedException | RejectedExecutionException _) {
      // The monitor was closed.
    }
  }

  private void sweep() {
    List<OwnedKey> expected = lease.owned.values().stream().filter(key -> key.token() > 0).toList();
    var request = LeaseTimeToLiveRequest.newBuilder().setID(lease.id()).setKeys(true).build();
    Set<ByteString> listed =
        new HashSet<>(store.read(client -> client.leaseTimeToLive(request)).getKeysList());
    // The list is not linearizable, so each difference is confirmed by a read.
    if (listed.isEmpty()
        && lease.hasOwners()
        && store.read(client -> client.keepAlive(lease.id())).getTTL() <= 0) {
      lease.lose();
    }
    for (OwnedKey key : expected) {
      if (!listed.contains(key.bytes()) && key.isHeld()) {
        key.verify(store.get(key.bytes()).getKvsList());
      }
    }
    listed.forEach(lease::sweep);
  }

  private void startWatches() {
    for (OwnedKey key : lease.owned.values()) {
      if (watched.size() >= MAX_WATCHES) {
        return;
      }
      if (key.token() > 0 && key.ageNanos() >= WATCH_DELAY_NANOS && watched.add(key)) {
        threads.execute(() -> watch(key));
      }
    }
  }

  private void watch(OwnedKey key) {
    try {
      while (key.isHeld()) {
        RangeResponse read = store.get(key.bytes());
        key.verify(read.getKvsList());
        if (key.isHeld()) {
          KeyChange.await(
              store,
              KeyChange.after(read.getHeader().getRevision(), key.bytes()),
              key.disowned(),
              Long.MAX_VALUE);
        }
      }
    } catch (TrimaranException | InterruptedException e) {
      LOG.debug("The watch of {} has stopped", key, e);
    } finally {
      watched.remove(key);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
