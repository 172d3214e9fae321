package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Describes a {@link TrimaranCluster}. Every node runs all the selected systems. A system's method
 * takes any flags of {@code trimaran server} in the form {@code --name=value}, except for those
 * that set roles, names, directories and addresses.
 */
public final class ClusterBuilder {

  /** The maximum number of nodes. All nodes share this JVM's heap and processors. */
  public static final int MAX_NODES = 9;

  private final Map<Service, List<String>> services = new EnumMap<>(Service.class);
  private OptionalInt nodes = OptionalInt.empty();
  private boolean hasSentinel;
  private Duration timeout = Duration.ofSeconds(60);
  private boolean keepsData;

  ClusterBuilder() {}

  /**
   * Sets the number of nodes. The default is 1, or 3 with {@link #redisWithSentinel}. A failover of
   * Trimaran's own systems needs at least 3.
   */
  public ClusterBuilder nodes(int count) {
    if (count < 1 || count > MAX_NODES) {
      throw new IllegalArgumentException(
          "a test cluster has 1 to " + MAX_NODES + " nodes, not " + count);
    }
    nodes = OptionalInt.of(count);
    return this;
  }

  /** Adds the cache. One node is a standalone cache; several are a primary and its replicas. */
  public ClusterBuilder cache(String... flags) {
    return add(Service.CACHE, flags);
  }

  /** Adds the cache, with its keys divided among the nodes as in Redis Cluster. */
  public ClusterBuilder shardedCache(String... flags) {
    return cache("--cache-shards=256").cache(flags);
  }

  /**
   * Adds a cache that fails as Redis with Sentinel does: a failover loses the cached scripts and
   * the writes that have not been {@linkplain TrimaranCluster#awaitReplication replicated}, and the
   * old primary becomes a read-only replica. It needs at least 2 nodes, and the default is 3.
   *
   * <p>A replica catches up by copying all data, so {@code WAIT} and reads from replicas are slow
   * with many thousands of keys. A connected replica shares the primary's scripts, settings and
   * statistics. {@code slow} and {@code lossy} affect only {@code WAIT}. The Sentinels publish
   * {@code +switch-master} after a failover, {@code +slave} for each replica of a new primary, and
   * {@code +sdown} and {@code -sdown} when a replica goes down and returns.
   */
  public ClusterBuilder redisWithSentinel(String... flags) {
    hasSentinel = true;
    return cache(flags);
  }

  /** Adds the key-value store, which has etcd's API. */
  public ClusterBuilder keyValueStore(String... flags) {
    return add(Service.KEY_VALUE_STORE, flags);
  }

  /** Adds the event store, which has KurrentDB's protocol. */
  public ClusterBuilder eventStore(String... flags) {
    return add(Service.EVENT_STORE, flags);
  }

  private ClusterBuilder add(Service service, String... flags) {
    List<String> all = new ArrayList<>(services.getOrDefault(service, List.of()));
    for (String flag : flags) {
      if (!flag.matches("(?s)--[a-z-]+=.*")) {
        throw new IllegalArgumentException("write the flag '" + flag + "' as --name=value");
      }
      all.add(flag.replaceFirst("^--cache-vnodes=", "--cache-shards="));
    }
    services.put(service, List.copyOf(all));
    return this;
  }

  /** Keeps the data from one JUnit test to the next. Faults still end with their test. */
  public ClusterBuilder keepDataBetweenTests() {
    keepsData = true;
    return this;
  }

  /** Sets how long a start, a reset or a wait for recovery may take. The default is 60 seconds. */
  public ClusterBuilder timeout(Duration limit) {
    if (!limit.isPositive()) {
      throw new IllegalArgumentException("the timeout must be positive, not " + limit);
    }
    timeout = limit;
    return this;
  }

  /** Returns a cluster that has not started yet. */
  public TrimaranCluster build() {
    if (services.isEmpty()) {
      throw new IllegalStateException(
          "the cluster has no system; call cache(), keyValueStore() or eventStore() first");
    }
    int count = nodes.orElse(hasSentinel ? 3 : 1);
    if (hasSentinel) {
      checkSentinel(count);
    }
    var plan = new ClusterPlan(count, Map.copyOf(services), timeout, hasSentinel);
    return hasJUnit() ? ClusterExtension.of(plan, keepsData) : new TrimaranCluster(plan);
  }

  private void checkSentinel(int count) {
    if (count < 2) {
      throw new IllegalStateException(
          "redisWithSentinel() needs at least 2 nodes, a primary and a replica; remove nodes(1)");
    }
    for (String flag : services.getOrDefault(Service.CACHE, List.of())) {
      if (flag.startsWith("--cache-shards=")) {
        throw new IllegalStateException(
            "Redis with Sentinel has no shards; use either redisWithSentinel() or shardedCache()");
      }
    }
  }

  private static boolean hasJUnit() {
    String file = "org/junit/jupiter/api/extension/Extension.class";
    return ClusterBuilder.class.getClassLoader().getResource(file) != null;
  }
}
