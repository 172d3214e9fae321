package dev.trimaran.server.host;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;

/** Creates the memory account for a node's roles. */
public final class NodeMemory {

  private NodeMemory() {}

  public static MemoryAccount account(ServerConfig config) {
    return MemoryAccount.forRoles(
        config.roles().stream().map(NodeMemory::data).toArray(Purpose[]::new));
  }

  private static Purpose data(Role role) {
    return switch (role) {
      case KV -> Purpose.KV_DATA;
      case CACHE -> Purpose.CACHE_DATA;
      case EVENTS -> Purpose.EVENT_DATA;
    };
  }
}
