package dev.trimaran.server.config;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.operations.format.CacheShape;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the settings of a cache cluster node. A <em>voter</em> is a member of the cluster, from
 * {@code --initial-cluster} or {@code trimaran member add}, and runs the Raft group that manages
 * the cache cluster. Any other node is a non-voter, which joins by contacting the seed nodes in
 * {@code --cache-seeds}.
 */
final class RingConfigReader {

  private static final Duration MIN_TIMEOUT = Duration.ofMillis(200);
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
  private static final long MIN_BYTES = 64 << 10;

  /**
   * By default, the replication backlog may use at most 1/64 of the heap, which is about an eighth
   * of the work share of a small node.
   */
  private static final int DEFAULT_HEAP_DIVISOR = 64;

  /** An explicitly configured replication backlog may use at most 1/4 of the heap. */
  private static final int MIN_HEAP_DIVISOR = 4;

  private final ResolvedSettings settings;
  private final SettingParser parser;

  RingConfigReader(ResolvedSettings settings, SettingParser parser) {
    this.settings = settings;
    this.parser = parser;
  }

  /**
   * Returns whether the node joins through seeds and is not a member of {@code --initial-cluster}.
   */
  boolean isNonVoter(String name, List<MemberSpec> members) {
    return !parser.addresses(Setting.CACHE_SEEDS).isEmpty()
        && (settings.text(Setting.CLUSTER_INITIAL).isEmpty()
            || members.stream().noneMatch(member -> member.name().equals(name)));
  }

  /**
   * Returns the cluster settings, or empty for a standalone cache.
   *
   * @param voters all voters, or an empty list if this node is not a voter
   */
  Optional<ServerConfig.Ring> read(String name, List<MemberSpec> voters, Path dataDir) {
    if (settings.text(Setting.CACHE_SHARDS).isEmpty()) {
      requireStandalone();
      return Optional.empty();
    }
    if (voters.isEmpty() && !settings.isGiven(Setting.NAME)) {
      throw settings.error(
          "this node joins through %s but has no name; set --name to a name that is unique in the cluster",
          Setting.CACHE_SEEDS);
    }
    int shards = Integer.parseInt(parser.oneOf(Setting.CACHE_SHARDS, Set.of("1", "256")));
    int copies = replicationFactor(dataDir);
    RingAddresses addresses = new RingAddresses(settings, parser, name, voters);
    NodeSettings node =
        new NodeSettings(
                new NodeFacts(
                    name,
                    addresses.plain().toString(),
                    addresses.cluster().toString(),
                    addresses.bus().toString(),
                    settings.text(Setting.CACHE_ZONE),
                    (int) parser.number(Setting.CACHE_WEIGHT, 1, NodeFacts.MAX_WEIGHT),
                    !voters.isEmpty(),
                    NodeFacts.RELEASE),
                new ClusterShape(new Slots(shards), copies, Math.max(1, voters.size())),
                addresses.seeds().stream().map(HostPort::toString).toList(),
                rules(),
                new Consistency(
                    level(Setting.CACHE_WRITE_CONSISTENCY, Set.of("one", "quorum", "all")),
                    level(Setting.CACHE_READ_CONSISTENCY, Set.of("one", "quorum"))),
                parser.isTrue(Setting.CACHE_DISCARD_DATA))
            .withPartialRestore(parser.isTrue(Setting.CACHE_RESTORE_PARTIAL))
            .withFactorGiven(settings.isGiven(Setting.CACHE_COPIES));
    return Optional.of(
        new ServerConfig.Ring(
            node, addresses.clusterListen(), addresses.busListen(), secret(addresses.busListen())));
  }

  /** In a restored data directory, the default is the factor of the backup. */
  private int replicationFactor(Path dataDir) {
    int configured = (int) parser.number(Setting.CACHE_COPIES, 1, ClusterShape.MAX_COPIES);
    try {
      return settings.isGiven(Setting.CACHE_COPIES)
          ? configured
          : CacheShape.restoredIn(dataDir).map(CacheShape::factor).orElse(configured);
    } catch (IOException e) {
      throw new ConfigException("cannot read the restored replication factor: " + e.getMessage());
    }
  }

  /**
   * Rejects settings that apply only to a cache cluster. Called for a standalone cache. Ignoring
   * these settings would leave the user believing that the data is replicated.
   */
  private void requireStandalone() {
    for (Setting setting : EnumSet.range(Setting.CACHE_COPIES, Setting.CACHE_DISCARD_DATA)) {
      if (settings.isGiven(setting)) {
        throw new ConfigException(
            settings.sourceName(setting)
                + " applies only to a cache cluster, but this cache is standalone; add"
                + " --cache-shards 1 or --cache-shards 256, or remove the setting");
      }
    }
  }

  private Consistency.Level level(Setting setting, Set<String> allowed) {
    return Consistency.Level.valueOf(parser.oneOf(setting, allowed).toUpperCase(Locale.ROOT));
  }

  private ClusterRules rules() {
    int min = (int) parser.number(Setting.CACHE_MIN_COPIES, 1, ClusterShape.MAX_COPIES);
    Duration timeout = parser.duration(Setting.CACHE_FAILURE_TIMEOUT);
    if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw settings.invalid(Setting.CACHE_FAILURE_TIMEOUT, "it must be between 200ms and 1m");
    }
    return new ClusterRules(
        min,
        timeout.toMillis(),
        bytes(Setting.CACHE_MOVE_RATE),
        backlogBytes(),
        parser.duration(Setting.CACHE_RESTART_GRACE).toMillis(),
        Set.of());
  }

  private long backlogBytes() {
    long heap = Hosting.heapBytes();
    if (settings.text(Setting.CACHE_BACKLOG).equalsIgnoreCase("auto")) {
      return Math.min(ClusterRules.DEFAULT.backlogBytes(), heap / DEFAULT_HEAP_DIVISOR);
    }
    long bytes = bytes(Setting.CACHE_BACKLOG);
    if (bytes > heap / MIN_HEAP_DIVISOR) {
      throw settings.invalid(
          Setting.CACHE_BACKLOG,
          ("it must be at most a quarter of the heap (%smb); to enlarge the heap, set"
                  + " TRIMARAN_JAVA_OPTS=-Xmx...")
              .formatted((heap / MIN_HEAP_DIVISOR) >> 20));
    }
    return bytes;
  }

  private long bytes(Setting setting) {
    long bytes = parser.bytes(setting);
    if (bytes < MIN_BYTES) {
      throw settings.invalid(setting, "it must be at least 64kb");
    }
    return bytes;
  }

  /**
   * Reads the secret with which cache nodes authenticate each other on the bus (the port for
   * traffic between nodes). If the bus is reachable from other machines, the secret is required
   * even with {@code --insecure-bind}. Without a secret, anyone who can connect to the bus could
   * read and write every key.
   */
  private ServerConfig.Secret secret(HostPort bus) {
    Setting file = Setting.CACHE_CLUSTER_SECRET_FILE;
    List<String> lines = parser.secret(Setting.CACHE_CLUSTER_SECRET, file, "\n");
    String secret =
        lines.stream().map(String::strip).filter(line -> !line.isEmpty()).findFirst().orElse("");
    if (secret.isEmpty() && !lines.isEmpty()) {
      throw settings.error(
          "%s is %s, which contains no secret; generate a secret with: openssl rand -hex 32",
          file, settings.text(file));
    }
    if (secret.isEmpty() && !bus.isLoopback()) {
      throw new ConfigException(
          "the cache's bus listens on %s, which other machines can reach, but there is no cluster secret;"
                  .formatted(bus)
              + " give all nodes the same secret with --cache-cluster-secret-file or"
              + " TRIMARAN_CACHE_CLUSTER_SECRET");
    }
    return new ServerConfig.Secret(secret);
  }
}
