package dev.trimaran.events.node.access;

import dev.trimaran.events.core.group.EventSizes;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * An access control list (ACL), in the form used by stream metadata.
 *
 * @param roles the roles that have each permission. For a permission that is missing from the map,
 *     a default ACL applies (see {@link #orElse})
 */
record StreamAcl(Map<Permission, Set<String>> roles) {

  /** A stream permission, with its JSON key in an ACL. */
  enum Permission {
    READ("$r"),
    WRITE("$w"),
    DELETE("$d"),
    READ_METADATA("$mr"),
    WRITE_METADATA("$mw");

    private final String key;

    Permission(String key) {
      this.key = key;
    }
  }

  static final StreamAcl NONE = new StreamAcl(Map.of());

  StreamAcl {
    roles = Map.copyOf(roles);
  }

  /** Returns an ACL that grants all permissions to one role. */
  static StreamAcl grantingAllTo(String role) {
    Map<Permission, Set<String>> roles = new EnumMap<>(Permission.class);
    for (Permission permission : Permission.values()) {
      roles.put(permission, Set.of(role));
    }
    return new StreamAcl(roles);
  }

  /** Returns this ACL with its missing entries filled in from {@code other}. */
  StreamAcl orElse(StreamAcl other) {
    Map<Permission, Set<String>> merged = new EnumMap<>(Permission.class);
    merged.putAll(other.roles);
    merged.putAll(roles);
    return new StreamAcl(merged);
  }

  /** Estimates the heap for the roles, and as much again for their sets. */
  long heapBytes() {
    return 2 * roles.values().stream().mapToLong(EventSizes::ofStrings).sum();
  }

  boolean allows(Identity identity, Permission permission) {
    return roles.getOrDefault(permission, Set.of()).stream().anyMatch(identity.roles()::contains);
  }

  /** Converts an ACL of a {@link dev.trimaran.events.node.write.MetadataDocument}. */
  static StreamAcl read(JsonNode list) {
    Map<Permission, Set<String>> roles = new EnumMap<>(Permission.class);
    for (Permission permission : Permission.values()) {
      JsonNode entry = list.path(permission.key);
      if (entry.isString()) {
        roles.put(permission, Set.of(entry.asString()));
      } else if (entry.isArray()) {
        Set<String> names = new HashSet<>();
        entry.forEach(role -> names.add(role.asString()));
        roles.put(permission, names);
      }
    }
    return new StreamAcl(roles);
  }
}
