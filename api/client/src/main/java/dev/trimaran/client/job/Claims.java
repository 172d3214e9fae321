package dev.trimaran.client.job;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.OwnedKey;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.SessionLease;
import dev.trimaran.client.text.Names;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one job: its last claimed period, the end of that period, and its lock. This class is
 * thread-safe.
 *
 * <p>Instances can have different schedules, as during a deployment. No period starts before the
 * last one has ended, so only one schedule is in force. The end is deleted when its instance stops
 * the job, so that a schedule that is no longer in use delays nobody.
 */
final class Claims {
  /** A claim further ahead than this is not explained by ordinary clock skew. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  /** The last claimed period. It is {@link Instant#MAX} if the stored value is not a time. */
  record Last(Instant period, long revision) {}

  private final Store store;
  private final Session session;
  private final String name;
  private final ByteString periodKey;
  private final ByteString endKey;
  private final ByteString lockPrefix;

  /** The lease of the latest claim, which retains {@link #endKey}. */
  private final AtomicReference<@Nullable SessionLease> claimant = new AtomicReference<>();

  Claims(Store store, Session session, String namespace, String name) {
    this.store = store;
    this.session = session;
    this.name = name;
    String prefix = namespace + "jobs/" + Names.escape(name);
    this.periodKey = KvClient.bytes(prefix + "/period");
    this.endKey = KvClient.bytes(prefix + "/end");
    this.lockPrefix = KvClient.bytes(prefix + "/lock/");
  }

  /** Opens the session first, so that a slow start does not claim a period that has ended. */
  Last prepare() {
    session.lease();
    return last();
  }

  Last last() {
    RangeResponse read = store.get(periodKey);
    if (read.getKvsCount() == 0) {
      return new Last(Instant.MIN, 0);
    }
    KeyValue stored = read.getKvs(0);
    return new Last(time(stored), stored.getModRevision());
  }

  private static Instant time(KeyValue stored) {
    try {
      return Instant.parse(stored.getValue().toStringUtf8());
    } catch (DateTimeException e) {
      return Instant.MAX;
    }
  }

  /** Describes why the job is blocked, if it is. Read the clock after {@link #last}. */
  Optional<String> problem(Last last, Instant now) {
    if (!last.period.isAfter(now.plus(MAX_CLOCK_SKEW))) {
      return Optional.empty();
    }
    String reason =
        last.period.equals(Instant.MAX)
            ? "is not a valid time; "
            : last.period + " is in the future; correct the instances' clocks, then ";
    return Optional.of(
        "the job "
            + name
            + " is blocked: its last claimed period "
            + reason
            + "call Job.reset() or run: trimaran kv del '"
            + periodKey.toStringUtf8().replace("'", "'\\''")
            + "'");
  }

  /** Returns the job's lock, or empty if the period is taken or an earlier run holds the lock. */
  Optional<LockHandle> claim(Last last, Instant period, Instant end) {
    if (!period.isAfter(last.period)) {
      return Optional.empty();
    }
    SessionLease lease = session.lease();
    // The end is written together with the period, so the claim's comparison covers this read.
    if (store.get(endKey).getKvsList().stream()
        .anyMatch(other -> other.getLease() != lease.id() && period.isBefore(time(other)))) {
      return Optional.empty();
    }
    if (!lease.equals(claimant.getAndSet(lease))) {
      lease.retain(endKey);
    }
    OwnedKey key = lease.newKey(lockPrefix, "");
    try {
      key.create(
          replace(last, period)
              .addCompare(Requests.isEmpty(lockPrefix))
              .addSuccess(Requests.put(endKey, KvClient.bytes(end.toString()), lease.id())),
          ByteString.EMPTY);
    } catch (RuntimeException | Error e) {
      key.abandon();
      if (e instanceof TrimaranException failure && Store.is(failure, EtcdError.LEASE_NOT_FOUND)) {
        throw failure.asTransient();
      }
      throw e;
    }
    if (key.token() == 0) {
      key.close();
      return Optional.empty();
    }
    return Optional.of(key);
  }

  /** Stores the present time instead of deleting the key, so that past periods stay claimed. */
  boolean reset(InstantSource clock) {
    boolean wasBlocked = false;
    for (Last last = last(); problem(last, clock.instant()).isPresent(); last = last()) {
      wasBlocked = true;
      TxnRequest request =
          replace(last, clock.instant()).addSuccess(Requests.delete(endKey)).build();
      if (store.writeIdempotent(client -> client.txn(request)).getSucceeded()) {
        break;
      }
    }
    return wasBlocked;
  }

  /**
   * Lets other schedules take over. The session's sweep deletes the end of this instance's claim.
   */
  void close() {
    SessionLease lease = claimant.getAndSet(null);
    if (lease != null) {
      lease.release(endKey);
    }
  }

  private TxnRequest.Builder replace(Last last, Instant period) {
    return TxnRequest.newBuilder()
        .addCompare(Requests.modifiedAt(periodKey, last.revision))
        .addSuccess(Requests.put(periodKey, KvClient.bytes(period.toString()), 0));
  }
}
