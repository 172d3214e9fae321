package dev.trimaran.client.job;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.OwnedKey;
import dev.trimaran.client.session.Session;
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

/** The keys of one job: its last claimed period and its lock. This class is thread-safe. */
final class Claims {
  /** A claim further ahead than this is not explained by ordinary clock skew. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  /** The last claimed period. It is {@link Instant#MAX} if the stored value is not a time. */
  record Last(Instant period, long revision) {}

  private final Store store;
  private final Session session;
  private final String name;
  private final ByteString periodKey;
  private final ByteString lockPrefix;

  Claims(Store store, Session session, String namespace, String name) {
    this.store = store;
    this.session = session;
    this.name = name;
    String prefix = namespace + "jobs/" + Names.escape(name);
    this.periodKey = KvClient.bytes(prefix + "/period");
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
    try {
      return new Last(Instant.parse(stored.getValue().toStringUtf8()), stored.getModRevision());
    } catch (DateTimeException e) {
      return new Last(Instant.MAX, stored.getModRevision());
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
  Optional<LockHandle> claim(Last last, Instant period) {
    if (!period.isAfter(last.period)) {
      return Optional.empty();
    }
    OwnedKey key = session.lease().newKey(lockPrefix);
    try {
      key.create(replace(last, period).addCompare(Requests.isEmpty(lockPrefix)), ByteString.EMPTY);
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
      TxnRequest request = replace(last, clock.instant()).build();
      if (store.writeIdempotent(client -> client.txn(request)).getSucceeded()) {
        break;
      }
    }
    return wasBlocked;
  }

  private TxnRequest.Builder replace(Last last, Instant period) {
    return TxnRequest.newBuilder()
        .addCompare(Requests.modifiedAt(periodKey, last.revision))
        .addSuccess(Requests.put(periodKey, KvClient.bytes(period.toString()), 0));
  }
}
