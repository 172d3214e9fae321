package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.auth.Permission;
import java.util.Comparator;
import java.util.List;

/** An immutable, named list of permissions. */
public final class AuthRole {

  private static final Permission ALL_KEYS =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[1]))
          .build();

  private final String name;
  private final List<Permission> permissions;
  private final KeyRanges readable;
  private final KeyRanges writable;
  private final long permissionBytes;

  public AuthRole(String name, List<Permission> permissions) {
    this.name = name;
    this.permissions =
        permissions.stream()
            .sorted(
                Comparator.comparing(
                    Permission::getKey, ByteString.unsignedLexicographicalComparator()))
            .toList();
    this.readable = new KeyRanges(this.permissions, Permission.Type.READ);
    this.writable = new KeyRanges(this.permissions, Permission.Type.WRITE);
    this.permissionBytes = permissions.stream().mapToLong(AuthLimits::bytes).sum();
  }

  public String name() {
    return name;
  }

  /** Returns the permissions as they were granted, sorted by key. */
  public List<Permission> permissions() {
    return permissions;
  }

  /** Returns the permissions that RoleGet reports. The root role always has access to all keys. */
  public List<Permission> reportedPermissions() {
    return name.equals(AuthState.ROOT) ? List.of(ALL_KEYS) : permissions;
  }

  KeyRanges readable() {
    return readable;
  }

  KeyRanges writable() {
    return writable;
  }

  long permissionBytes() {
    return permissionBytes;
  }
}
