package dev.trimaran.raft.kv.machine;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.InvariantViolation;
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
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.txn.Outcome;
import dev.trimaran.raft.kv.txn.Writes;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/** The key-value state machine. A single thread applies commands to it in log order. */
public final class KvMachine implements StateMachine {

  private static final int MAX_RESPONSE_DEPTH = 101;

  private final KvLimits limits;
  private final MvccStore store;
  private final LeaseTable leases;
  private final MembersAndAlarms membersAndAlarms = new MembersAndAlarms();
  private final Writes writes;
  private final WatchHub watches;
  private final Captures captures;
  private final KvReader reader;

  /** Whether the current batch of commands has raised the revision. */
  private boolean revisionRaised;

  public KvMachine(KvLimits limits) {
    this(limits, new MvccStore(), new LeaseTable());
  }

  /** Creates a state machine that takes over the keys and leases loaded from a backup. */
  public KvMachine(KvLimits limits, MvccStore store, LeaseTable leases) {
    this.limits = limits;
    this.store = store;
    this.leases = leases;
    this.writes = new Writes(store, leases);
    this.watches = new WatchHub(store);
    this.captures = new Captures(store, leases);
    this.reader = new KvReader(store, leases, membersAndAlarms, captures, limits);
    watches.onRestored();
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
    byte kind = command[0];
    try {
      return applyKind(kind, term, command);
    } catch (IOException e) {
      throw new InvariantViolation("command " + index + " of kind " + kind + " is corrupt: " + e);
    }
  }

  private KvResult applyKind(byte kind, long term, byte[] command) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(command, 1, command.length - 1);
    return switch (kind) {
      case KvCommand.PUT -> put(PutRequest.parseFrom(in));
      case KvCommand.DELETE_RANGE ->
          result(kind, writes.deleteRange(DeleteRangeRequest.parseFrom(in)));
      case KvCommand.TXN -> txn(TxnRequest.parseFrom(in));
      case KvCommand.COMPACT -> compact(CompactionRequest.parseFrom(in).getRevision());
      case KvCommand.RAISE_REVISION -> raiseRevision(ByteBuffer.wrap(command).getLong(1));
      case KvCommand.LEASE_GRANT -> grant(LeaseGrantRequest.parseFrom(in));
      case KvCommand.LEASE_REVOKE -> revoke(kind, LeaseRevokeRequest.parseFrom(in).getID());
      case KvCommand.LEASE_EXPIRE -> expire(term, ByteBuffer.wrap(command, 1, 16));
      case KvCommand.LEASE_CHECKPOINT -> checkpoint(LeaseCheckpointRequest.parseFrom(in));
      case KvCommand.ALARM -> alarm(AlarmRequest.parseFrom(in));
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

  // ---- writes that are subject to the quota

  private KvResult put(PutRequest request) {
    return reader.hasNoSpaceAlarm()
        ? rejected(KvCommand.PUT, KvError.NO_SPACE)
        : checkQuota(KvCommand.PUT, writes.put(request));
  }

  private KvResult txn(TxnRequest request) {
    return reader.hasNoSpaceAlarm() && Writes.containsPut(request)
        ? rejected(KvCommand.TXN, KvError.NO_SPACE)
        : checkQuota(KvCommand.TXN, writes.txn(request));
  }

  /**
   * Returns the result of a write, or NO_SPACE if the store now exceeds its quota. As in etcd, such
   * a write still takes effect, even though the client receives an error.
   */
  private KvResult checkQuota(byte kind, Outcome outcome) {
    boolean overQuota = outcome.error() == null && store.sizeBytes() > limits.quotaBytes();
    return overQuota
        ? new KvResult(kind, outcome.revision(), null, KvError.NO_SPACE)
        : result(kind, outcome);
  }

  private KvResult compact(long revision) {
    KvError error = reader.compactError(revision, store.writerRevision());
    if (error != null) {
      return rejected(KvCommand.COMPACT, error);
    }
    store.compact(revision);
    return ok(KvCommand.COMPACT, CompactionResponse.getDefaultInstance());
  }

  private KvResult raiseRevision(long amount) {
    store.raiseRevision(amount);
    revisionRaised = true;
    return ok(KvCommand.RAISE_REVISION, CompactionResponse.getDefaultInstance());
  }

  // ---- leases

  private KvResult grant(LeaseGrantRequest request) {
    byte kind = KvCommand.LEASE_GRANT;
    if (reader.hasNoSpaceAlarm()) {
      return rejected(kind, KvError.NO_SPACE);
    }
    if (leases.contains(request.getID())) {
      return rejected(kind, KvError.LEASE_EXISTS);
    }
    if (leases.size() >= limits.maxLeases()) {
      return rejected(kind, KvError.TOO_MANY_REQUESTS);
    }
    captures.changeLeases(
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
        : revoke(KvCommand.LEASE_EXPIRE, id);
  }

  private KvResult revoke(byte kind, long id) {
    if (!leases.contains(id)) {
      return rejected(kind, KvError.LEASE_NOT_FOUND);
    }
    List<byte[]> keys = leases.keys(id);
    captures.changeLeases(() -> {
      leases.remove(id);
      writes.deleteKeys(keys);
    });
    store.counters().add(Counter.LEASES_REVOKED, 1);
    return ok(kind, LeaseRevokeResponse.getDefaultInstance());
  }

  private KvResult checkpoint(LeaseCheckpointRequest request) {
    for (var checkpoint : request.getCheckpointsList()) {
      LeaseTable.Lease lease = leases.get(checkpoint.getID());
      if (lease != null) {
        leases.set(
            new LeaseTable.Lease(lease.id(), lease.ttlSeconds(), checkpoint.getRemainingTTL()));
      }
    }
    return ok(KvCommand.LEASE_CHECKPOINT, LeaseCheckpointResponse.getDefaultInstance());
  }

  private KvResult alarm(AlarmRequest request) {
    AlarmResponse.Builder response = AlarmResponse.newBuilder();
    membersAndAlarms.alarm(request).forEach(response::addAlarms);
    return ok(KvCommand.ALARM, response.build());
  }

  // ---- results

  private KvResult result(byte kind, Outcome outcome) {
    return new KvResult(kind, outcome.revision(), outcome.response(), outcome.error());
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

  private static MessageLite response(byte kind, byte[] body) {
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
  }

  @Override
  public Snapshot snapshot() {
    return new KvSnapshot(store, leases, membersAndAlarms);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    store.runExclusively(() -> KvSnapshot.restore(snapshot, store, leases, membersAndAlarms));
    watches.onRestored();
  }
}
