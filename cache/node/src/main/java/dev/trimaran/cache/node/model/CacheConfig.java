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
 * @param listeners where clients connect to; none for a cache that only its own process uses
 * @param memory what it may hold
 * @param durability what of it survives
 * @param password that clients must give, if any ({@code requirepass})
 * @param keyspaceEvents the classes of events that are published ({@code notify-keyspace-events})
 * @param debugCommand who may use {@code DEBUG}: {@code no}, {@code local} or {@code yes}
 */
public record CacheConfig(
    Listeners listeners,
    Memory memory,
    Durability durability,
    Optional<String> password,
    String keyspaceEvents,
    String debugCommand) {

  public CacheConfig {
    Checks.argument(
        Set.of("no", "local", "yes").contains(debugCommand),
        "the DEBUG command setting must be no, local or yes, not " + debugCommand);
  }

  /** Without {@code DEBUG}. */
  public CacheConfig(
      Listeners listeners,
      Memory memory,
      Durability durability,
      Optional<String> password,
      String keyspaceEvents) {
    this(listeners, memory, durability, password, keyspaceEvents, "no");
  }

  /**
   * @param addresses several may be; a port 0 takes a free one
   * @param transport {@code auto}, {@code epoll}, {@code io_uring} or {@code nio}
   * @param tls with which all of them speak TLS
   * @param maxClients connections at the same time
   * @param idleSeconds after which a silent client is disconnected, 0 for never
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
   * Files in PEM.
   *
   * @param certificate and the certificates of those that signed it
   * @param key its private key
   * @param clientAuthority where given, clients must show a certificate that it has signed
   */
  public record Tls(Path certificate, Path key, Optional<Path> clientAuthority) {}

  /**
   * @param maxBytes 0 for no limit ({@code maxmemory})
   * @param policy {@code maxmemory-policy}, in Redis's words
   * @param databases how many ({@code databases}), 1 to 1,024
   */
  public record Memory(long maxBytes, String policy, int databases) {

    public Memory {
      Checks.argument(maxBytes >= 0, "the memory limit must not be negative");
      Checks.argument(
          databases >= 1 && databases <= StoreConfig.MOST_DATABASES,
          "the number of databases must be from 1 to "
              + StoreConfig.MOST_DATABASES
              + ", not "
              + databases);
    }
  }

  /**
   * @param appendOnly whether changes are logged ({@code appendonly})
   * @param sync when the log is forced to disk ({@code appendfsync})
   * @param savePoints when snapshots are taken by themselves ({@code save})
   */
  public record Durability(boolean appendOnly, SyncPolicy sync, List<SavePoint> savePoints) {

    /** Nothing survives. */
    public static final Durability NONE = new Durability(false, SyncPolicy.EVERYSEC, List.of());

    public Durability {
      savePoints = List.copyOf(savePoints);
    }
  }
}
