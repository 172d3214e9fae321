package dev.trimaran.client.config;

import dev.trimaran.base.hosting.DirectPort;
import java.util.Map;

/**
 * The member that runs in a client's JVM.
 *
 * @param store the direct way to its key-value store, under that store's address
 * @param awaitPorts returns when the member has started the systems that it starts on demand
 */
public record LocalMember(Map<String, DirectPort> store, Runnable awaitPorts) {
  public static final LocalMember NONE = new LocalMember(Map.of(), () -> {});
}
