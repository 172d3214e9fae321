package dev.trimaran.raft.kv.machine;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvCounters;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import dev.trimaran.raft.kv.txn.Ranges;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.kv.txn.Writes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Read access to the key-value state machine, usable from any thread. Errors are returned as
 * results, never thrown.
 */
public final class KvReader {

  /**
   * The size that is reported for an empty store. The value is the size of one page in etcd's
   * database file. These bytes do not count against the quota.
   */
  private static final long EMPTY_STORE_BYTES = 4096;

  private final MvccStore store;
  private final LeaseTable leases;
  private final MembersAndAlarms membersAndAlarms;
  private final PublishedAuth auth;
  private final Captures captures;

  KvReader(
      MvccStore store,
      LeaseTable leases,
      MembersAndAlarms membersAndAlarms,
      PublishedAuth auth,
      Captures captures) {
    this.auth = auth;
    this.captures = captures;
    this.store = store;
    this.leases = leases;
    this.membersAndAlarms = membersAndAlarms;
  }

  public long revision() {
    return store.revision();
  }

  public long compactedRevision() {
    return store.compactedRevision();
  }

  public long sizeBytes() {
    return store.sizeBytes();
  }

  /** Returns the heap that {@link #sizeBytes} omits: leases, users, roles and padding. */
  public long overheadBytes() {
    return leases.heapBytes() + auth.heapBytes() + store.overheadBytes();
  }

  /** Returns the part of {@link #overheadBytes} that users and roles take. */
  public long authBytes() {
    return auth.heapBytes();
  }

  /** See {@link MvccStore#freedBytes}. */
  public long freedBytes() {
    return store.freedBytes();
  }

  public int leaseCount() {
    return leases.size();
  }

  /**
   * Returns the store size to report in the Status call and in metrics. The size is never 0,
   * because monitoring tools written for etcd divide by it.
   */
  public long reportedSizeBytes() {
    return EMPTY_STORE_BYTES + store.sizeBytes();
  }

  /** Returns the number of live keys. */
  public long keyCount() {
    return store.keyCount();
  }

  /** See {@link MvccStore#hasMoreKeysThan}. */
  public boolean hasMoreKeysThan(KeySpan span, long revision, int limit) {
    return store.hasMoreKeysThan(span, revision, limit);
  }

  public KvCounters counters() {
    return store.counters();
  }

  /** Returns whether all compacted versions have been freed. */
  public boolean isCompacted() {
    return store.isCompacted();
  }

  /**
   * Reads a range without a permission check. The response in the result is a {@code
   * RangeResponse}, or a {@link dev.trimaran.raft.kv.txn.LazyMessage} if it has many keys.
   */
  public KvResult range(RangeRequest request) {
    return range(request, ResultBudget.unlimited());
  }

  private KvResult range(RangeRequest request, ResultBudget budget) {
    return store.read(now -> {
      KvError error = Ranges.revisionError(store, request, now);
      return error != null
          ? new KvResult((byte) 0, now, null, error)
          : new KvResult((byte) 0, now, Ranges.read(store, request, now, budget), null);
    });
  }

  /**
   * Lists current keys without a permission check. Unlike {@link #range}, this method does not
   * count the keys in the span, so its cost does not depend on the size of the store.
   *
   * @param maxExamined the maximum number of keys to examine, including deleted keys. A page that
   *     reaches this limit may be short or empty although more keys match
   */
  public KeyPage list(KeySpan span, Predicate<byte[]> filter, int maxKeys, int maxExamined) {
    return store.read(now -> {
      var collector = new KeyPageCollector(filter, maxKeys, maxExamined);
      store.scanWithTombstones(span, now, collector);
      return collector.page();
    });
  }

  /**
   * Returns up to {@code limit} versions of a key without a permission check, newest first,
   * starting at {@code revision}. The result includes deletions, but no compacted versions.
   */
  public List<Version> history(byte[] key, long revision, int limit) {
    return store.read(now -> {
      List<Version> newest = new ArrayList<>();
      store.scanWithTombstones(new KeySpan(key, null), now, newest::add);
      long compacted = store.compactedRevision();
      List<Version> versions = new ArrayList<>();
      Version version = newest.isEmpty() ? null : newest.getFirst();
      while (version != null && versions.size() < limit) {
        boolean isOldest = version.modRevision() <= compacted;
        if (version.modRevision() <= revision && !(isOldest && version.isTombstone())) {
          versions.add(version);
        }
        version = isOldest ? null : version.previous();
      }
      return versions;
    });
  }

  private KvResult readTxn(TxnRequest request, ResultBudget budget) {
    return store.read(now -> {
      var outcome = Writes.readTxn(store, request, now, budget);
      return new KvResult(KvCommand.TXN, now, outcome.response(), outcome.error());
    });
  }

  /**
   * Returns the error that a compaction at {@code revision} would fail with. Returns null if the
   * compaction would succeed.
   */
  @Nullable KvError compactError(long revision, long now) {
    if (revision <= store.compactedRevision()) {
      return KvError.COMPACTED;
    }
    return revision > now ? KvError.FUTURE_REVISION : null;
  }

  /**
   * A hash of everything that is visible at a revision.
   *
   * @param hash the hash value, valid only if {@code error} is null
   */
  public record Hash(int hash, long revision, long compactRevision, @Nullable KvError error) {}

  /**
   * Hashes the key versions up to {@code revision}. The value 0 selects the current revision. Nodes
   * that have compacted up to the same revision compute the same hash, regardless of how much of
   * the compacted data each node has freed so far.
   */
  public Hash hashKv(long revision) {
    return store.read(now -> {
      long compacted = store.compactedRevision();
      if (revision > now) {
        return new Hash(0, now, compacted, KvError.FUTURE_REVISION);
      }
      if (revision > 0 && revision < compacted) {
        return new Hash(0, now, compacted, KvError.COMPACTED);
      }
      var hashing = new Hashing(revision == 0 ? now : revision, compacted);
      store.scanNewest(hashing);
      return new Hash((int) hashing.crc.getValue(), now, compacted, null);
    });
  }

  private static final class Hashing implements MvccStore.Visitor {

    private final CRC32C crc = new CRC32C();
    private final ByteBuffer numbers = ByteBuffer.allocate(36);
    private final long upTo;
    private final long compacted;

    Hashing(long upTo, long compacted) {
      this.upTo = upTo;
      this.compacted = compacted;
    }

    @Override
    public boolean visit(Version newest) {
      newest.forEachRetained(upTo, compacted, this::add);
      return true;
    }

    private void add(Version v) {
      numbers
          .clear()
          .putLong(v.modRevision())
          .putInt(v.sub())
          .putLong(v.createRevision())
          .putLong(v.count())
          .putLong(v.lease());
      crc.update(numbers.array());
      crc.update(v.key());
      ByteString value = v.value();
      if (value != null) {
        value.asReadOnlyByteBufferList().forEach(crc::update);
      }
    }
  }

  /**
   * Captures all keys, their history, the leases and the users at one moment. This method visits
   * every version, while commands continue to be applied.
   */
  public StoreCapture capture() {
    return captures.take();
  }

  // ---- users and permissions

  /** Returns the current users and roles. They are never older than the keys read before. */
  public AuthState auth() {
    return auth.get();
  }

  /** Returns the caller's current permissions. Everything is permitted while Auth is off. */
  public Access access(Caller caller) {
    return Access.of(auth.get(), caller, leases);
  }

  /**
   * Adds a listener for changes of the auth state, including those that a snapshot brings. The
   * listener runs on the thread that applies commands, before any later write becomes visible to
   * reads or watches. It must not block or throw.
   */
  public void onAuthChange(Consumer<AuthState> listener) {
    auth.addListener(listener);
  }

  /** Reads a range if the caller may read it. */
  public KvResult range(Caller caller, RangeRequest request, ResultBudget budget) {
    return readAs(
        caller,
        access -> access.checkRead(request.getKey(), request.getRangeEnd()),
        () -> range(request, budget));
  }

  /** Executes the reads of a transaction if the caller may execute all of it. */
  public KvResult readTxn(Caller caller, TxnRequest request, ResultBudget budget) {
    return readAs(caller, access -> access.checkTxn(request), () -> readTxn(request, budget));
  }

  /**
   * Checks before the read, so that a denied request costs no scan. Checks again if the auth state
   * changed meanwhile, because the read may then have seen a value written after a revocation.
   */
  private KvResult readAs(
      Caller caller, Function<Access, @Nullable KvError> check, Supplier<KvResult> read) {
    AuthState before = auth.get();
    KvError denied = check.apply(Access.of(before, caller, leases));
    if (denied == null) {
      KvResult result = read.get();
      denied = before.equals(auth.get()) ? null : check.apply(access(caller));
      if (denied == null) {
        return result;
      }
    }
    return new KvResult((byte) 0, store.revision(), null, denied);
  }

  // ---- leases, members, alarms

  /** Returns the lease, or null if it is unknown. */
  public LeaseTable.@Nullable Lease lease(long id) {
    return leases.get(id);
  }

  /** Returns all leases, sorted by ID. */
  public List<LeaseTable.Lease> leases() {
    return leases.all();
  }

  /** Returns the sorted keys attached to a lease. */
  public List<byte[]> leaseKeys(long id) {
    return leases.keys(id);
  }

  /** Returns the names and addresses that members have published, sorted by ID. */
  public List<Member> members() {
    return membersAndAlarms.members();
  }

  public List<AlarmMember> alarms() {
    return activeAlarms().stream().map(Alarm::member).toList();
  }

  /** Returns the alarms with their causes. */
  public List<Alarm> activeAlarms() {
    return membersAndAlarms.alarms();
  }

  /** Returns whether writes are rejected because a member has raised the NOSPACE alarm. */
  public boolean hasNoSpaceAlarm() {
    return isRaised(AlarmType.NOSPACE);
  }

  /**
   * Returns whether reads and writes are rejected because of the CORRUPT alarm, which means that
   * nodes may have different data.
   */
  public boolean hasCorruptAlarm() {
    return isRaised(AlarmType.CORRUPT);
  }

  private boolean isRaised(AlarmType type) {
    // Uses a loop instead of a stream for speed, because every read calls this method.
    for (Alarm alarm : membersAndAlarms.alarms()) {
      if (alarm.member().getAlarm() == type) {
        return true;
      }
    }
    return false;
  }

  /** Returns the length of a key's current value, or 0 if the key does not exist. */
  public int valueBytes(ByteString key) {
    Version newest = store.newest(key.toByteArray());
    return newest == null ? 0 : newest.valueBytes();
  }
}
