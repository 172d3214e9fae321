package dev.trimaran.raft.kv.machine;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.Checks;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Encodes commands for the Raft log. The first byte of a command identifies its kind. These byte
 * values are part of the on-disk format and must never change.
 */
public final class KvCommand {

  static final byte PUT = 1;
  static final byte DELETE_RANGE = 2;
  static final byte TXN = 3;
  static final byte COMPACT = 4;
  static final byte LEASE_GRANT = 5;
  static final byte LEASE_REVOKE = 6;
  static final byte LEASE_EXPIRE = 7;
  static final byte LEASE_CHECKPOINT = 8;
  static final byte ALARM = 9;
  static final byte PUBLISH_MEMBER = 10;
  static final byte RAISE_REVISION = 11;

  /**
   * The default amount for {@link #raiseRevision}. A cluster that makes 1,000 changes per second
   * needs more than eleven days for as many revisions.
   */
  public static final long DEFAULT_REVISION_BUMP = 1_000_000_000L;

  /** The maximum amount for {@link #raiseRevision}, which keeps revisions far from overflowing. */
  public static final long MAX_REVISION_BUMP = 1_000_000_000_000_000L;

  private KvCommand() {}

  public static byte[] put(PutRequest request) {
    return encode(PUT, request);
  }

  public static byte[] deleteRange(DeleteRangeRequest request) {
    return encode(DELETE_RANGE, request);
  }

  public static byte[] txn(TxnRequest request) {
    return encode(TXN, request);
  }

  public static byte[] compact(CompactionRequest request) {
    return encode(COMPACT, request);
  }

  /** Encodes a lease grant. The request must have a nonzero lease ID. */
  public static byte[] leaseGrant(LeaseGrantRequest request) {
    return encode(LEASE_GRANT, request);
  }

  public static byte[] leaseRevoke(LeaseRevokeRequest request) {
    return encode(LEASE_REVOKE, request);
  }

  /**
   * Encodes a command that revokes an expired lease. {@code term} is the Raft term in which the
   * leader found the lease expired. The command has no effect if it is appended to the log in a
   * different term, because a new leader restarts the timer of every lease.
   */
  public static byte[] leaseExpire(long term, long id) {
    return ByteBuffer.allocate(17).put(LEASE_EXPIRE).putLong(term).putLong(id).array();
  }

  public static byte[] leaseCheckpoint(LeaseCheckpointRequest request) {
    return encode(LEASE_CHECKPOINT, request);
  }

  public static byte[] alarm(AlarmRequest request) {
    return encode(ALARM, request);
  }

  /** Encodes a command that records a member's name and URLs in the store. */
  public static byte[] publishMember(Member member) {
    return encode(PUBLISH_MEMBER, member);
  }

  /**
   * Encodes a command that raises the store's revision by {@code amount} and compacts the store at
   * the new revision. Keys and leases do not change.
   *
   * <p>A store that has lost its latest changes needs this command. Otherwise it would issue
   * revisions that clients have already seen, so fencing tokens would repeat and resumed watches
   * would miss changes.
   *
   * <p>Releases before 0.3.0 stop at this command. It is therefore written only offline, into the
   * log of a node that is the only member of its cluster.
   *
   * @param amount between 1 and {@link #MAX_REVISION_BUMP}
   */
  public static byte[] raiseRevision(long amount) {
    Checks.argument(
        amount > 0 && amount <= MAX_REVISION_BUMP, "amount must be in 1..MAX_REVISION_BUMP");
    return ByteBuffer.allocate(9).put(RAISE_REVISION).putLong(amount).array();
  }

  private static byte[] encode(byte kind, MessageLite request) {
    byte[] command = new byte[1 + request.getSerializedSize()];
    command[0] = kind;
    try {
      request.writeTo(CodedOutputStream.newInstance(command, 1, command.length - 1));
    } catch (IOException e) {
      throw new UncheckedIOException("the request does not fit into its computed size", e);
    }
    return command;
  }
}
