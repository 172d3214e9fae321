package dev.trimaran.raft.kv.auth;

import dev.trimaran.raft.client.auth.Permission;

/**
 * The limits of the auth state. A node also rejects growth for which its heap has no room, before
 * it proposes the change.
 *
 * <p>The limits are not settings. They decide the result of a logged command, so every node must
 * use the same values, and a different value would need a new kind of command.
 */
public final class AuthLimits {

  /** The maximum length of a user's or role's name, in bytes of UTF-8. */
  public static final int MAX_NAME_BYTES = 1024;

  public static final int MAX_USERS = 10_000;
  public static final int MAX_ROLES = 10_000;

  /** The maximum number of roles of one user. A permission check may visit each of them. */
  public static final int MAX_ROLES_PER_USER = 256;

  /** The maximum number of permissions of one role. Each change of the role merges them again. */
  public static final int MAX_PERMISSIONS_PER_ROLE = 10_000;

  /** The maximum size of the permissions of all roles: keys, range ends and a fixed overhead. */
  public static final long MAX_PERMISSION_BYTES = 32 << 20;

  /** The size that is charged for each permission in addition to its key and its range end. */
  static final int PERMISSION_OVERHEAD_BYTES = 128;

  /** The heap for each byte of a name or permission, including merged ranges and snapshots. */
  public static final int HEAP_FACTOR = 4;

  /** The size that is charged for a user or role in addition to its name. */
  private static final int ENTRY_OVERHEAD_BYTES = 96;

  private static final int GRANT_OVERHEAD_BYTES = 16;

  private AuthLimits() {}

  /** Estimates the heap that the users and roles need. */
  public static long heapBytes(AuthState state) {
    long bytes = 0;
    for (AuthUser user : state.users()) {
      bytes += ENTRY_OVERHEAD_BYTES + user.name().length();
      for (String role : user.roles()) {
        bytes += GRANT_OVERHEAD_BYTES + role.length();
      }
    }
    for (AuthRole role : state.roles()) {
      bytes += role.permissionBytes() + ENTRY_OVERHEAD_BYTES + role.name().length();
    }
    return HEAP_FACTOR * bytes;
  }

  static long bytes(Permission permission) {
    return (long) PERMISSION_OVERHEAD_BYTES
        + permission.getKey().size()
        + permission.getRangeEnd().size();
  }
}
