package dev.trimaran.raft.kv.machine;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.InvariantViolation;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmResponse;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.CompactionResponse;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.client.etcd.LeaseCheckpointResponse;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantResponse;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeResponse;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthCodec;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthTransitions;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.txn.Outcome;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.kv.txn.Writes;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.node.StateMachine;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The key-value state machine. A single thread applies commands to it in log order. */
public final class KvMachine implements StateMachine {

  private static final int MAX_RESPONSE_DEPTH = 101;

  /** The account learns the store's size in steps, so that most batches do not update it. */
  private static final int SIZE_STEP_BYTES = 16 << 10;

  private final KvLimits limits;
  private final MemoryAccount memory;
  private final Reservation data;
  private final MvccStore store;
  private final LeaseTable leases;
  private final MembersAndAlarms membersAndAlarms = new MembersAndAlarms();
  private final PublishedAuth auth;
  private final Writes writes;
  private final LargeResults results;
  private final WatchHub watches;
  private final Captures captures;
  private final KvReader reader;

  /** Whether the current batch of commands has raised the revision. */
  private boolean revisionRaised;

  public KvMachine(KvLimits limits) {
    this(limits, MemoryAccount.forRoles(Purpose.KV_DATA));
  }

  public KvMachine(KvLimits limits, MemoryAccount memory) {
    this(limits, memory, new MvccStore(), new LeaseTable(), AuthState.UNUSED);
  }

  /** Creates a state machine that takes over the keys, leases and users loaded from a backup. */
  public KvMachine(KvLimits limits, MvccStore store, LeaseTable leases, AuthState authState) {
    this(limits, MemoryAccount.forRoles(Purpose.KV_DATA), store, leases, authState);
  }

  private KvMachine(
      KvLimits limits,
      MemoryAccount memory,
      MvccStore store,
      LeaseTable leases,
      AuthState authState) {
    this.limits = limits;
    this.memory = memory;
    this.data = memory.pool(Purpose.KV_DATA).newReservation();
    this.store = store;
    this.leases = leases;
    this.auth = new PublishedAuth(authState);
    this.writes = new Writes(store, leases);
    this.results = new LargeResults(store, memory);
    this.watches = new WatchHub(store);
    this.captures = new Captures(store, leases, auth);
    this.reader = new KvReader(store, leases, membersAndAlarms, auth, captures);
    watches.onRestored();
  }

  public MemoryAccount memory() {
    return memory;
  }

  /** Returns the read interface, which any thread may use. */
  public KvReader reader() {
    return reader;
  }

  /**
   * Returns the lease table. The leader registers a listener on this table to track lease expiry.
   */
  public LeaseTable leases() {
    return leases;
  }

  /** Returns the watch hub, which any thread may use. */
  public WatchHub watches() {
    return watches;
  }

  @Override
  public KvResult apply(long index, long term, byte[] command) {
    return applyInPlace(index, term, command, 0);
  }

  @Override
  public KvResult applyInPlace(long index, long term, byte[] entry, int offset) {
    ByteBuffer in = ByteBuffer.wrap(entry).position(offset);
    byte kind = in.get();
    Access access;
    if (kind == KvCommand.AS_USER) {
      access = reader.access(KvCommand.readCaller(in));
      kind = in.get();
    } else if (kind == KvCommand.AS_SYSTEM) {
      access = Access.UNRESTRICTED;
      kind = in.get();
    } else {
      access = reader.access(Caller.ANONYMOUS);
    }
    try {
      return applyKind(kind, term, in, access);
    } catch (IOException e) {
      throw new InvariantViolation("command " + index + " of kind " + kind + " is corrupt: " + e);
    }
  }

  /**
   * Applies a command. Each command that a client can cause checks {@code access} first, so that an
   * unauthorized client learns nothing from other errors.
   */
  private KvResult applyKind(byte kind, long term, ByteBuffer body, Access access)
      throws IOException {
    var in = CodedInputStream.newInstance(body.array(), body.position(), body.remaining());
    return switch (kind) {
      case KvCommand.PUT -> put(LoggedPut.parse(body), access);
      case KvCommand.DELETE_RANGE -> deleteRange(DeleteRangeRequest.parseFrom(in), access);
      case KvCommand.TXN -> txn(TxnRequest.parseFrom(in), access);
      case KvCommand.COMPACT -> compact(CompactionRequest.parseFrom(in).getRevision(), access);
      case KvCommand.RAISE_REVISION -> raiseRevision(RevisionBump.by(body.getLong()));
      case KvCommand.RAISE_REVISION_TO ->
          raiseRevision(new RevisionBump(body.getLong(), body.getLong()));
      case KvCommand.LEASE_GRANT -> grant(LeaseGrantRequest.parseFrom(in), access);
      case KvCommand.LEASE_REVOKE -> revoke(kind, LeaseRevokeRequest.parseFrom(in).getID(), access);
      case KvCommand.LEASE_EXPIRE -> expire(term, body);
      case KvCommand.LEASE_CHECKPOINT -> checkpoint(term, LeaseCheckpointRequest.parseFrom(in));
      case KvCommand.ALARM -> alarm(AlarmRequest.parseFrom(in), access);
      case KvCommand.AUTH_CHANGE -> {
        var bytes = new ByteArrayInputStream(body.array(), body.position(), body.remaining());
        yield changeAuth(AuthCodec.readChange(new DataInputStream(bytes)), access);
      }
      case KvCommand.PUBLISH_MEMBER -> {
        membersAndAlarms.publish(Member.parseFrom(in));
        yield ok(kind, AlarmResponse.getDefaultInstance());
      }
      default ->
          throw new InvariantViolation(
              "unknown command kind "
                  + kind
                  + ": it was written by a newer release; upgrade this node");
    };
  }

  // ---- keys

  private KvResult put(LoggedPut put, Access access) {
    KvError denied = access.checkPut(put.request());
    if (denied != null) {
      return rejected(KvCommand.PUT, denied);
    }
    return reader.hasNoSpaceAlarm()
        ? rejected(KvCommand.PUT, KvError.NO_SPACE)
        : grow(KvCommand.PUT, budget -> writes.put(put.request(), put.value(), budget));
  }

  private KvResult deleteRange(DeleteRangeRequest request, Access access) {
    KvError denied = access.checkDeleteRange(request);
    if (denied != null) {
      return rejected(KvCommand.DELETE_RANGE, denied);
    }
    return results.apply(KvCommand.DELETE_RANGE, budget -> writes.deleteRange(request, budget));
  }

  private KvResult txn(TxnRequest request, Access access) {
    KvError denied = access.checkTxn(request);
    if (denied != null) {
      return rejected(KvCommand.TXN, denied);
    }
    if (!Writes.containsPut(request)) {
      return results.apply(KvCommand.TXN, budget -> writes.txn(request, budget));
    }
    return reader.hasNoSpaceAlarm()
        ? rejected(KvCommand.TXN, KvError.NO_SPACE)
        : grow(KvCommand.TXN, budget -> writes.txn(request, budget));
  }

  /**
   * Returns the result of a write, or NO_SPACE if the store now exceeds its quota. As in etcd, such
   * a write still takes effect, even though the client receives an error.
   */
  private KvResult grow(byte kind, Function<ResultBudget, Outcome> write) {
    KvResult result = results.apply(kind, write);
    if (result.error() != null || store.sizeBytes() <= limits.quotaBytes()) {
      return result;
    }
    result.discardIfLarge();
    return rejected(kind, KvError.NO_SPACE);
  }

  private KvResult compact(long revision, Access access) {
    KvError denied = access.checkRoot();
    if (denied != null) {
      return rejected(KvCommand.COMPACT, denied);
    }
    KvError error = reader.compactError(revision, store.writerRevision());
    if (error != null) {
      return rejected(KvCommand.COMPACT, error);
    }
    store.compact(revision);
    return ok(KvCommand.COMPACT, CompactionResponse.getDefaultInstance());
  }

  private KvResult raiseRevision(RevisionBump bump) {
    // The lost changes may include auth changes, so their auth revisions will be used again. A
    // token from the lost history could then pass as the login of another user of the same name.
    publishAuth(auth.get().withoutTokenKey());
    store.raiseRevision(bump::raise);
    revisionRaised = true;
    return ok(KvCommand.RAISE_REVISION, CompactionResponse.getDefaultInstance());
  }

  // ---- leases

  private KvResult grant(LeaseGrantRequest request, Access access) {
    byte kind = KvCommand.LEASE_GRANT;
    KvError denied = access.checkUser();
    if (denied != null) {
      return rejected(kind, denied);
    }
    if (reader.hasNoSpaceAlarm()) {
      return rejected(kind, KvError.NO_SPACE);
    }
    if (leases.contains(request.getID())) {
      return rejected(kind, KvError.LEASE_EXISTS);
    }
    if (leases.size() >= limits.maxLeases()) {
      return rejected(kind, KvError.TOO_MANY_REQUESTS);
    }
    captures.changeUnversioned(
        () -> leases.set(new LeaseTable.Lease(request.getID(), request.getTTL(), 0)));
    store.counters().add(Counter.LEASES_GRANTED, 1);
    var response = LeaseGrantResponse.newBuilder().setID(request.getID()).setTTL(request.getTTL());
    return ok(kind, response.build());
  }

  private KvResult expire(long term, ByteBuffer expiry) {
    long proposedIn = expiry.getLong();
    long id = expiry.getLong();
    boolean stale = proposedIn != term;
    return stale
        ? ok(KvCommand.LEASE_EXPIRE, LeaseRevokeResponse.getDefaultInstance())
        : revoke(KvCommand.LEASE_EXPIRE, id, Access.UNRESTRICTED);
  }

  private KvResult revoke(byte kind, long id, Access access) {
    KvError denied = access.checkLeaseWrite(id);
    if (denied != null) {
      return rejected(kind, denied);
    }
    if (!leases.contains(id)) {
      return rejected(kind, KvError.LEASE_NOT_FOUND);
    }
    List<byte[]> keys = leases.keys(id);
    captures.changeUnversioned(() -> {
      leases.remove(id);
      writes.deleteKeys(keys);
    });
    store.counters().add(Counter.LEASES_REVOKED, 1);
    return ok(kind, LeaseRevokeResponse.getDefaultInstance());
  }

  /**
   * Records remaining TTLs. A first entry with the ID 0 holds the term in which they were measured.
   * They have no effect in any other term, whose leader may have renewed the leases.
   */
  private KvResult checkpoint(long term, LeaseCheckpointRequest request) {
    for (var checkpoint : request.getCheckpointsList()) {
      if (checkpoint.getID() == 0 && checkpoint.getRemainingTTL() != term) {
        break;
      }
      LeaseTable.Lease lease = leases.get(checkpoint.getID());
      if (lease != null) {
        leases.set(
            new LeaseTable.Lease(lease.id(), lease.ttlSeconds(), checkpoint.getRemainingTTL()));
      }
    }
    return ok(KvCommand.LEASE_CHECKPOINT, LeaseCheckpointResponse.getDefaultInstance());
  }

  private KvResult alarm(AlarmRequest request, Access access) {
    KvError denied = access.checkAlarm(request);
    if (denied != null) {
      return rejected(KvCommand.ALARM, denied);
    }
    AlarmResponse.Builder response = AlarmResponse.newBuilder();
    membersAndAlarms.alarm(request).forEach(response::addAlarms);
    return ok(KvCommand.ALARM, response.build());
  }

  // ---- users and roles, which can be changed even while an alarm is raised

  private KvResult changeAuth(AuthChange change, Access access) {
    KvError denied = access.checkChange(change);
    if (denied != null) {
      return rejected(KvCommand.AUTH_CHANGE, denied);
    }
    AuthTransitions.Result next = AuthTransitions.apply(auth.get(), change);
    publishAuth(next.state());
    return new KvResult(KvCommand.AUTH_CHANGE, store.writerRevision(), null, next.error());
  }

  private void publishAuth(AuthState next) {
    if (!next.equals(auth.get())) {
      captures.changeUnversioned(() -> auth.set(next));
      auth.notifyListeners();
    }
  }

  // ---- results

  /** Frees the large responses that no proposer has taken. Call this several times per second. */
  public void expireResults() {
    results.tick();
  }

  private KvResult ok(byte kind, MessageLite response) {
    return new KvResult(kind, store.writerRevision(), response, null);
  }

  private KvResult rejected(byte kind, KvError error) {
    return new KvResult(kind, store.writerRevision(), null, error);
  }

  @Override
  public KvResult decodeResult(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte kind = in.get();
    short error = in.getShort();
    long revision = in.getLong();
    if (error >= 0) {
      return new KvResult(kind, revision, null, KvError.values()[error]);
    }
    byte[] body = new byte[in.remaining()];
    in.get(body);
    return new KvResult(kind, revision, response(kind, body), null);
  }

  private static @Nullable MessageLite response(byte kind, byte[] body) {
    try {
      return switch (kind) {
        case KvCommand.PUT -> PutResponse.parseFrom(body);
        case KvCommand.DELETE_RANGE -> DeleteRangeResponse.parseFrom(body);
        case KvCommand.TXN -> txnResponse(body);
        case KvCommand.COMPACT, KvCommand.RAISE_REVISION -> CompactionResponse.parseFrom(body);
        case KvCommand.LEASE_GRANT -> LeaseGrantResponse.parseFrom(body);
        case KvCommand.LEASE_REVOKE, KvCommand.LEASE_EXPIRE -> LeaseRevokeResponse.parseFrom(body);
        case KvCommand.LEASE_CHECKPOINT -> LeaseCheckpointResponse.parseFrom(body);
        case KvCommand.ALARM, KvCommand.PUBLISH_MEMBER -> AlarmResponse.parseFrom(body);
        case KvCommand.AUTH_CHANGE -> null;
        default -> throw new InvariantViolation("cannot decode a result of unknown kind " + kind);
      };
    } catch (IOException e) {
      throw new InvariantViolation("a stored result of kind " + kind + " is corrupt: " + e);
    }
  }

  /**
   * Parses a transaction response with a raised recursion limit. A response is nested one level
   * deeper than its request, and the request may already be at protobuf's default limit.
   */
  private static TxnResponse txnResponse(byte[] body) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(body);
    in.setRecursionLimit(MAX_RESPONSE_DEPTH);
    return TxnResponse.parseFrom(in);
  }

  // ---- batches and snapshots

  @Override
  public void batchApplied(long index) {
    store.publish();
    if (revisionRaised) {
      // A watch may have been opened during the replay, at a revision that the store has lost. Each
      // watch therefore looks up its position again, and finds that it has been compacted.
      revisionRaised = false;
      watches.onRestored();
    } else {
      watches.onPublished();
    }
    store.compactSome(limits.compactedPerBatch());
    results.batchApplied();
    long bytes = reader.sizeBytes() + reader.overheadBytes();
    long share = memory.plan().kvBytes();
    bytes += store.limitTombstones(Math.max(0, share - bytes) + share / 16);
    data.set(Math.ceilDiv(bytes, SIZE_STEP_BYTES) * SIZE_STEP_BYTES);
  }

  @Override
  public Snapshot snapshot() {
    return new KvSnapshot(store, leases, membersAndAlarms, auth.get());
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(snapshot, 1 << 16));
    // The auth state comes first, so that no watch receives new keys under its old permissions.
    publishAuth(KvSnapshot.readAuth(in));
    store.runExclusively(() -> KvSnapshot.restore(in, store, leases, membersAndAlarms));
    watches.onRestored();
  }
}
