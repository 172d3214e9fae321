package dev.trimaran.raft.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthCodec;
import dev.trimaran.raft.kv.auth.Caller;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Encodes commands for the Raft log. The first byte of a command identifies its kind. These byte
 * values are part of the on-disk format and must never change.
 *
 * <p>While Auth is on, a command that a client can cause needs the prefix {@link #asUser} or {@link
 * #asSystem}, and is rejected without one. Lease expiry, lease checkpoints, publishing a member and
 * raising the revision need no prefix, because no client can cause them.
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
  static final byte AUTH_CHANGE = 12;

  /** A prefix: the login revision (8 bytes), the user's name with a 4-byte length, a command. */
  static final byte AS_USER = 13;

  /** A prefix of one byte before a command that the node itself has issued. */
  static final byte AS_SYSTEM = 14;

  static final byte RAISE_REVISION_TO = 15;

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
   * Encodes a command that raises the store's revision and compacts the store at the new revision.
   * Keys and leases do not change, but all tokens become invalid.
   *
   * <p>A store that has lost its latest changes needs this command. Otherwise it would issue
   * revisions that clients have already seen, so fencing tokens would repeat and resumed watches
   * would miss changes.
   *
   * <p>Release 0.8.0 stops at this command if the bump has a target. The command is therefore
   * written only offline, into the log of a node that is the only member of its cluster.
   */
  public static byte[] raiseRevision(RevisionBump bump) {
    Checks.argument(bump.amount() > 0, "the amount must be positive");
    return bump.target() == 0
        ? ByteBuffer.allocate(9).put(RAISE_REVISION).putLong(bump.amount()).array()
        : ByteBuffer.allocate(17)
            .put(RAISE_REVISION_TO)
            .putLong(bump.target())
            .putLong(bump.amount())
            .array();
  }

  /** Encodes a change of the users or roles. The command's result has no response. */
  public static byte[] auth(AuthChange change) {
    var bytes = new ByteArrayOutputStream();
    bytes.write(AUTH_CHANGE);
    try {
      AuthCodec.writeChange(new DataOutputStream(bytes), change);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to an in-memory buffer failed", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Returns a command that runs with the permissions that the caller has when it is applied. The
   * result is that of the inner command. An anonymous caller leaves the command unchanged.
   */
  public static byte[] asUser(Caller caller, byte[] command) {
    if (caller.isAnonymous()) {
      return command;
    }
    checkUnprefixed(command);
    byte[] user = caller.user().getBytes(UTF_8);
    return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + user.length + command.length)
        .put(AS_USER)
        .putLong(caller.loginRevision())
        .putInt(user.length)
        .put(user)
        .put(command)
        .array();
  }

  /** Reads the caller that follows {@link #AS_USER}, and advances to the inner command. */
  static Caller readCaller(ByteBuffer in) {
    long loginRevision = in.getLong();
    byte[] user = new byte[in.getInt()];
    in.get(user);
    return new Caller(new String(user, UTF_8), loginRevision);
  }

  /**
   * Returns a command that runs without a permission check, for an automatic compaction or alarm.
   */
  public static byte[] asSystem(byte[] command) {
    checkUnprefixed(command);
    return ByteBuffer.allocate(1 + command.length).put(AS_SYSTEM).put(command).array();
  }

  private static void checkUnprefixed(byte[] command) {
    Checks.argument(
        command[0] != AS_USER && command[0] != AS_SYSTEM, "a command can have only one caller");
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
