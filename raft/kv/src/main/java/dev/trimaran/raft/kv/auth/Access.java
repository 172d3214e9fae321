package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of one caller in one {@link AuthState}. Each check returns null if the request is
 * permitted, and otherwise the error for the client. Create a new instance for each request.
 *
 * <ol>
 *   <li>A range is permitted only if the caller's roles together cover every possible key in it.
 *       The keys that exist are irrelevant, since the answer would reveal them.
 *   <li>A write that returns the previous values also needs read permission, inside a transaction
 *       too (CVE-2026-44283).
 *   <li>Attaching a key to a lease needs write permission for all keys of the lease, inside a
 *       transaction too (CVE-2026-44283). A foreign key would otherwise prevent the revocation.
 *   <li>A transaction needs the permissions of every comparison and of both branches, at any depth
 *       (CVE-2026-33343). The error would otherwise reveal which branch was chosen.
 * </ol>
 */
public final class Access {

  /** The access of the node itself, and of every caller while Auth is off. */
  public static final Access UNRESTRICTED = new Access(Kind.ROOT, List.of(), new LeaseTable());

  private enum Kind {
    ROOT(null, null),
    USER(null, KvError.PERMISSION_DENIED),
    ANONYMOUS(KvError.USER_EMPTY, KvError.USER_EMPTY),
    /** A token whose user has since been deleted or has a new password. */
    STALE_LOGIN(KvError.INVALID_AUTH_TOKEN, KvError.INVALID_AUTH_TOKEN),
    /** A certificate whose common name is not a user. etcd's two errors differ in this case. */
    UNKNOWN_USER(KvError.PERMISSION_DENIED, KvError.USER_NOT_FOUND);

    private final @Nullable KvError userError;
    private final @Nullable KvError rootError;

    Kind(@Nullable KvError userError, @Nullable KvError rootError) {
      this.userError = userError;
      this.rootError = rootError;
    }
  }

  private final Kind kind;
  private final List<AuthRole> roles;
  private final LeaseTable leases;

  private Access(Kind kind, List<AuthRole> roles, LeaseTable leases) {
    this.kind = kind;
    this.roles = roles;
    this.leases = leases;
  }

  public static Access of(AuthState state, Caller caller, LeaseTable leases) {
    if (!state.isEnabled()) {
      return UNRESTRICTED;
    }
    if (caller.isAnonymous()) {
      return new Access(Kind.ANONYMOUS, List.of(), leases);
    }
    AuthUser user = state.user(caller.user());
    if (user == null || user.passwordRevision() > caller.loginRevision()) {
      Kind kind = caller.hasCertificate() ? Kind.UNKNOWN_USER : Kind.STALE_LOGIN;
      return new Access(kind, List.of(), leases);
    }
    if (user.hasRole(AuthState.ROOT)) {
      return UNRESTRICTED;
    }
    List<AuthRole> roles = new ArrayList<>(user.roles().size());
    for (String name : user.roles()) {
      AuthRole role = state.role(name);
      if (role != null) {
        roles.add(role);
      }
    }
    return new Access(Kind.USER, roles, leases);
  }

  /** Requires any existing user with a valid login. */
  public @Nullable KvError checkUser() {
    return kind.userError;
  }

  /** Requires the root role. */
  public @Nullable KvError checkRoot() {
    return kind.rootError;
  }

  /** Requires read permission for a range, given as in a Range or Watch request. */
  public @Nullable KvError checkRead(ByteString key, ByteString rangeEnd) {
    return kind == Kind.USER ? deniedUnless(canRead(key, rangeEnd)) : checkUser();
  }

  public @Nullable KvError checkPut(PutRequest request) {
    return kind == Kind.USER ? deniedUnless(permits(request)) : checkUser();
  }

  public @Nullable KvError checkDeleteRange(DeleteRangeRequest request) {
    return kind == Kind.USER ? deniedUnless(permits(request)) : checkUser();
  }

  public @Nullable KvError checkTxn(TxnRequest request) {
    return kind == Kind.USER ? deniedUnless(permits(request)) : checkUser();
  }

  /** Requires read permission for all keys of a lease. An unknown lease has no keys. */
  public @Nullable KvError checkLeaseRead(long id) {
    return kind == Kind.USER ? deniedUnless(coversLease(id, AuthRole::readable)) : checkUser();
  }

  /** Requires write permission for all keys of a lease. An unknown lease has no keys. */
  public @Nullable KvError checkLeaseWrite(long id) {
    return kind == Kind.USER ? deniedUnless(coversLease(id, AuthRole::writable)) : checkUser();
  }

  /** Lets any user list the alarms, and requires the root role to raise or clear an alarm. */
  public @Nullable KvError checkAlarm(AlarmRequest request) {
    return request.getAction() == AlarmRequest.AlarmAction.GET ? checkUser() : checkRoot();
  }

  /** Requires the root role for every change that a client can request. */
  public @Nullable KvError checkChange(AuthChange change) {
    boolean isFromNode =
        change instanceof AuthChange.InitTokenKey || change instanceof AuthChange.InitRoot;
    return isFromNode ? null : checkRoot();
  }

  private static @Nullable KvError deniedUnless(boolean permitted) {
    return permitted ? null : KvError.PERMISSION_DENIED;
  }

  // ---- requests

  private boolean permits(PutRequest put) {
    return canWrite(put.getKey(), ByteString.EMPTY)
        && (!put.getPrevKv() || canRead(put.getKey(), ByteString.EMPTY))
        && (put.getLease() == 0 || coversLease(put.getLease(), AuthRole::writable));
  }

  private boolean permits(DeleteRangeRequest delete) {
    return canWrite(delete.getKey(), delete.getRangeEnd())
        && (!delete.getPrevKv() || canRead(delete.getKey(), delete.getRangeEnd()));
  }

  private boolean permits(TxnRequest txn) {
    for (Compare compare : txn.getCompareList()) {
      if (!canRead(compare.getKey(), compare.getRangeEnd())) {
        return false;
      }
    }
    return txn.getSuccessList().stream().allMatch(this::permits)
        && txn.getFailureList().stream().allMatch(this::permits);
  }

  private boolean permits(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_RANGE ->
          canRead(op.getRequestRange().getKey(), op.getRequestRange().getRangeEnd());
      case REQUEST_PUT -> permits(op.getRequestPut());
      case REQUEST_DELETE_RANGE -> permits(op.getRequestDeleteRange());
      case REQUEST_TXN -> permits(op.getRequestTxn());
      case REQUEST_NOT_SET -> true;
    };
  }

  // ---- ranges

  private boolean canRead(ByteString key, ByteString rangeEnd) {
    return covers(key, rangeEnd, AuthRole::readable);
  }

  private boolean canWrite(ByteString key, ByteString rangeEnd) {
    return covers(key, rangeEnd, AuthRole::writable);
  }

  /**
   * Walks from the start of the range to its end through permitted ranges, which may belong to
   * different roles. As in etcd, an empty range needs the permission for its start key.
   */
  private boolean covers(ByteString key, ByteString rangeEnd, Function<AuthRole, KeyRanges> keys) {
    byte[] end = KeyRanges.end(key, rangeEnd);
    byte[] reached = endOfPermittedRange(key.toByteArray(), keys);
    while (reached != null && !KeyRanges.reaches(reached, end)) {
      reached = endOfPermittedRange(reached, keys);
    }
    return reached != null;
  }

  /**
   * Checks one key of the lease in each permitted range and skips the others. Checking every key
   * would make attaching n keys to one lease take quadratic time on the thread that applies the
   * log.
   */
  private boolean coversLease(long id, Function<AuthRole, KeyRanges> keys) {
    byte[] key = leases.ceilingKey(id, new byte[0]);
    while (key != null) {
      byte[] reached = endOfPermittedRange(key, keys);
      if (reached == null) {
        return false;
      }
      key = reached.length == 0 ? null : leases.ceilingKey(id, reached);
    }
    return true;
  }

  /** Returns the end of a permitted range that contains the key, or null if there is none. */
  private byte @Nullable [] endOfPermittedRange(byte[] key, Function<AuthRole, KeyRanges> keys) {
    for (AuthRole role : roles) {
      byte[] end = keys.apply(role).endOfRangeAt(key);
      if (end != null) {
        return end;
      }
    }
    return null;
  }
}
