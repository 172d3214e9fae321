package dev.trimaran.raft.kv.api.auth;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The permission that a gRPC method needs while authentication is enabled. {@link AuthGuard}
 * enforces the part that does not depend on the request. Permissions on keys are checked where the
 * keys are accessed: for writes when the command is applied, and for reads after the read index.
 */
enum MethodPermission {

  /** No credentials. */
  NONE,

  /** Any authenticated user. */
  USER,

  /** Read or write permission on all keys that the request names or that its leases hold. */
  KEYS,

  /**
   * Read permission on the range of each watch. A stream is accepted without valid credentials and
   * its watches are rejected one by one, because etcd's clients expect the error in that form.
   */
  WATCHED_KEYS,

  /** The role {@code root}, unless the caller asks about its own user or one of its own roles. */
  OWN_ACCOUNT,

  /** Any user to list the alarms, and the role {@code root} to raise or clear an alarm. */
  ALARM,

  /** The role {@code root}, checked after the read index. */
  ROOT,

  /**
   * The role {@code root}. The service repeats the check after the read index, but first finds out
   * whether the cluster has a quorum, so that it can explain why a change is impossible.
   */
  MEMBER_CHANGE;

  /**
   * Every method on the key-value port. A method that is missing here is denied, so a new method
   * cannot be left unprotected by mistake (CVE-2026-33413).
   */
  private static final String TABLE =
      """
      etcdserverpb.KV/Range                   KEYS
      etcdserverpb.KV/RangeStream             KEYS
      etcdserverpb.KV/Put                     KEYS
      etcdserverpb.KV/DeleteRange             KEYS
      etcdserverpb.KV/Txn                     KEYS
      etcdserverpb.KV/Compact                 ROOT
      etcdserverpb.Watch/Watch                WATCHED_KEYS
      etcdserverpb.Lease/LeaseGrant           USER
      etcdserverpb.Lease/LeaseRevoke          KEYS
      etcdserverpb.Lease/LeaseKeepAlive       KEYS
      etcdserverpb.Lease/LeaseTimeToLive      KEYS
      etcdserverpb.Lease/LeaseLeases          KEYS
      etcdserverpb.Cluster/MemberList         USER
      etcdserverpb.Cluster/MemberAdd          MEMBER_CHANGE
      etcdserverpb.Cluster/MemberRemove       MEMBER_CHANGE
      etcdserverpb.Cluster/MemberUpdate       MEMBER_CHANGE
      etcdserverpb.Cluster/MemberPromote      MEMBER_CHANGE
      etcdserverpb.Maintenance/Status         USER
      etcdserverpb.Maintenance/Alarm          ALARM
      etcdserverpb.Maintenance/Defragment     ROOT
      etcdserverpb.Maintenance/Hash           ROOT
      etcdserverpb.Maintenance/HashKV         ROOT
      etcdserverpb.Maintenance/Snapshot       ROOT
      etcdserverpb.Maintenance/MoveLeader     ROOT
      etcdserverpb.Maintenance/Downgrade      ROOT
      etcdserverpb.Auth/Authenticate          NONE
      etcdserverpb.Auth/AuthStatus            NONE
      etcdserverpb.Auth/AuthEnable            ROOT
      etcdserverpb.Auth/AuthDisable           ROOT
      etcdserverpb.Auth/UserGet               OWN_ACCOUNT
      etcdserverpb.Auth/UserList              ROOT
      etcdserverpb.Auth/UserAdd               ROOT
      etcdserverpb.Auth/UserDelete            ROOT
      etcdserverpb.Auth/UserChangePassword    ROOT
      etcdserverpb.Auth/UserGrantRole         ROOT
      etcdserverpb.Auth/UserRevokeRole        ROOT
      etcdserverpb.Auth/RoleGet               OWN_ACCOUNT
      etcdserverpb.Auth/RoleList              ROOT
      etcdserverpb.Auth/RoleAdd               ROOT
      etcdserverpb.Auth/RoleDelete            ROOT
      etcdserverpb.Auth/RoleGrantPermission   ROOT
      etcdserverpb.Auth/RoleRevokePermission  ROOT
      v3lockpb.Lock/Lock                      KEYS
      v3lockpb.Lock/Unlock                    KEYS
      v3electionpb.Election/Campaign          KEYS
      v3electionpb.Election/Proclaim          KEYS
      v3electionpb.Election/Leader            KEYS
      v3electionpb.Election/Observe           KEYS
      v3electionpb.Election/Resign            KEYS
      trimaran.members.Members/List           USER
      trimaran.members.Members/Add            MEMBER_CHANGE
      trimaran.members.Members/Promote        MEMBER_CHANGE
      trimaran.members.Members/Remove         MEMBER_CHANGE
      trimaran.members.Members/Update         MEMBER_CHANGE
      grpc.health.v1.Health/Check             NONE
      grpc.health.v1.Health/Watch             NONE
      """;

  private static final Map<String, MethodPermission> BY_METHOD =
      TABLE
          .lines()
          .map(line -> line.split(" +"))
          .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> valueOf(row[1])));

  /** Returns the permission for a full method name, or null if the table does not list it. */
  static @Nullable MethodPermission of(String method) {
    return BY_METHOD.get(method);
  }
}
