package dev.trimaran.cache.node.model;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.StoreConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of a cache node.
 *
 * @param listeners the addresses and limits for client connections; a purely embedded cache has no
 *     addresses
 * @param memory the memory limit, eviction policy and number of databases
 * @param durability the persistence settings
 * @param password the password that clients must send, if any ({@code requirepass})
 * @param keyspaceEvents the classes of keyspace notifications to publish ({@code
 *     notify-keyspace-events})
 * @param debugCommand which clients may use {@code DEBUG}: {@code no} (none), {@code local} or
 *     {@code yes} (all)
 * @param skipsUnsupportedImports whether an import of Redis's files leaves out data that the cache
 *     cannot store, instead of failing
 */
public record CacheConfig(
    Listeners listeners,
    Memory memory,
    Durability durability,
    Optional<String> password,
    String keyspaceEvents,
    String debugCommand,
    boolean skipsUnsupportedImports) {

  public CacheConfig {
    Checks.argument(
        Set.of("no", "local", "yes").contains(debugCommand),
        "the DEBUG command setting must be no, local or yes, not " + debugCommand);
  }

  /** Creates a configuration with {@code DEBUG} disabled. */
  public CacheConfig(
      Listeners listeners,
      Memory memory,
      Durability durability,
      Optional<String> password,
      String keyspaceEvents) {
    this(listeners, memory, durability, password, keyspaceEvents, "no", false);
  }

  /**
   * The settings for client connections.
   *
   * @param addresses the addresses to listen on; port 0 selects a free port
   * @param transport {@code auto}, {@code epoll}, {@code io_uring} or {@code nio}
   * @param tls the TLS settings, which apply to all addresses
   * @param maxClients the maximum number of concurrent connections
   * @param idleSeconds the idle time after which a client is disconnected, or 0 to disable
   */
  public record Listeners(
      List<InetSocketAddress> addresses,
      String transport,
      Optional<Tls> tls,
      int maxClients,
      int idleSeconds) {

    public Listeners {
      addresses = List.copyOf(addresses);
      Checks.argument(maxClients > 0, "maxClients must be at least 1");
      Checks.argument(idleSeconds >= 0, "the idle timeout must not be negative");
    }
  }

  /**
   * The PEM files for TLS.
   *
   * @param certificate the server's certificate chain
   * @param key the server's private key
   * @param clientAuthority if present, the CA that must have signed each client's certificate
   */
  public record Tls(Path certificate, Path key, Optional<Path> clientAuthority) {}

  /**
   * The memory settings.
   *
   * @param maxBytes the memory limit in bytes, or 0 for no limit ({@code maxmemory})
   * @param policy the name of the eviction policy ({@code maxmemory-policy})
   * @param databases the number of databases, from 1 to 1,024 ({@code databases})
   */
  public record Memory(long maxBytes, String policy, int databases) {

    public Memory {
      Checks.argument(maxBytes >= 0, "the memory limit must not be negative");
      Checks.argument(
          databases >= 1 && databases <= StoreConfig.MAX_DATABASES,
          "the number of databases must be from 1 to "
              + StoreConfig.MAX_DATABASES
              + ", not "
              + databases);
    }
  }

  /**
   * The persistence settings.
   *
   * @param appendOnly whether changes are written to the append-only log ({@code appendonly})
   * @param sync when the log is synced to disk ({@code appendfsync})
   * @param savePoints when snapshots are taken automatically ({@code save})
   */
  public record Durability(boolean appendOnly, SyncPolicy sync, List<SavePoint> savePoints) {

    /** No persistence. */
    public static final Durability NONE = new Durability(false, SyncPolicy.EVERYSEC, List.of());

    public Durability {
      savePoints = List.copyOf(savePoints);
    }
  }
}
