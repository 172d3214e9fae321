package dev.trimaran.testcluster;

import static java.util.stream.Collectors.joining;

import dev.trimaran.testcluster.model.ConnectionProperties;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import dev.trimaran.testcluster.spi.Engine;
import dev.trimaran.testcluster.spi.Interceptor;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Real Trimaran nodes inside this JVM, on free loopback ports. If JUnit Jupiter is on the class
 * path, a cluster is also an extension, which starts and stops the nodes and restores the data of
 * the class's setup before each test.
 *
 * {@snippet :
 * @RegisterExtension
 * static TrimaranCluster cluster = TrimaranCluster.builder().nodes(3).cache().build();
 * }
 *
 * <p>Without JUnit, use it in a try-with-resources statement. The nodes start with the first call
 * that needs them. A method that concerns a system which the cluster does not run, or that exceeds
 * the {@linkplain ClusterBuilder#timeout timeout}, throws {@link IllegalStateException}. This class
 * is thread-safe, and JUnit tests that share a cluster wait for each other.
 *
 * <p>The election timeout and the cache's failure timeout default to 500 ms, half of a server's
 * defaults.
 *
 * <p>The cache restores its keys, TTLs, consumer groups, scripts and functions before each test.
 * Connections, users and {@code CONFIG SET} changes remain.
 *
 * <p>The key-value store restores its keys and leases, and releases the previous test's locks.
 * Watches, sessions and leaders continue, and revisions keep increasing. If a test has added users,
 * roles or alarms, the store is restarted.
 *
 * <p>The event store restores its events and persistent subscriptions by restarting, and the
 * toolkit's clients are reset with it.
 *
 * <p>A cluster in a base class runs until all classes have finished. Write test data in
 * {@code @BeforeAll} methods, which also wait for each other. Field initializers and
 * {@code @AfterAll} methods do not wait, and an initializer's writes can reach other classes. A
 * Spring context's startup data remains for as long as Spring reuses the context, and the context
 * closes with its cluster.
 *
 * <p>The servers have their own class loader, and add no Netty, gRPC, protobuf or logging library
 * to the class path. The faults are implemented in this artifact, except that {@link #evict} uses
 * {@code DEBUG EVICT}, which a server rejects unless {@code cache.debug-command} allows it.
 */
public class TrimaranCluster implements ConnectionProperties, AutoCloseable {

  /** The master name that a client needs together with {@link #sentinelUri}. */
  public static final String SENTINEL_MASTER_NAME = ClusterPlan.SENTINEL_MASTER_NAME;

  /**
   * The user for a test's own client of any system, with any password. Its requests never fail and
   * are no calls, so it can wait for a result while the application still meets its faults. The
   * faults of nodes do apply to it.
   */
  public static final String OBSERVER = Interceptor.OBSERVER;

  private static final String HOST = "127.0.0.1";

  final RequestFaults faults = new RequestFaults();

  private final ClusterPlan plan;
  private final Object lock = new Object();
  private final List<TrimaranNode> nodes;
  private @Nullable Engine engine;
  private boolean hasStarted;

  /**
   * Deletes the files if the JVM exits before {@link #close}. Null unless the nodes are running.
   */
  private @Nullable Thread exitHook;

  TrimaranCluster(ClusterPlan plan) {
    this.plan = plan;
    nodes = IntStream.range(0, plan.nodes()).mapToObj(i -> new TrimaranNode(this, i)).toList();
  }

  /** Returns a builder for a cluster of one node. */
  public static ClusterBuilder builder() {
    return new ClusterBuilder();
  }

  /**
   * Starts the nodes unless they are running, and returns once they serve requests. A closed
   * cluster starts again without data, on the same ports.
   */
  public TrimaranCluster start() {
    engine();
    return this;
  }

  Engine engine() {
    synchronized (lock) {
      if (engine == null) {
        engine = Engines.create(plan, faults);
      }
      if (exitHook == null) {
        if (hasStarted) {
          ToolkitClients.resetWith(plan, engine, engine::start);
        } else {
          engine.start();
          hasStarted = true;
        }
        exitHook = new Thread(engine::stop, "trimaran-test-exit");
        Runtime.getRuntime().addShutdownHook(exitHook);
      }
      return engine;
    }
  }

  Engine engine(Service service) {
    if (!runs(service)) {
      String method =
          switch (service) {
            case CACHE -> "cache";
            case KEY_VALUE_STORE -> "keyValueStore";
            case EVENT_STORE -> "eventStore";
          };
      throw new IllegalStateException(
          "this cluster does not run %s; add %s() to its builder".formatted(service, method));
    }
    return engine();
  }

  private boolean runs(Service service) {
    return plan.services().containsKey(service);
  }

  /**
   * Returns one address for the cache, which survives the loss of a node, like the endpoint of a
   * managed Redis. Each new connection leads to a running node, preferably the primary.
   */
  public URI redisUri() {
    return uri("redis", engine(Service.CACHE).redisPort());
  }

  /** Returns {@link #redisUri} with the login of the {@link #OBSERVER}. */
  public URI observerRedisUri() {
    return URI.create("redis://" + OBSERVER + ":any@" + redisUri().getAuthority());
  }

  /**
   * Returns the address of a Sentinel, such as {@code redis://127.0.0.1:21000}, which monitors the
   * cache as {@link #SENTINEL_MASTER_NAME}. Needs {@link ClusterBuilder#redisWithSentinel}.
   */
  public URI sentinelUri() {
    return uri("redis", sentinelEngine().sentinelPort());
  }

  private Engine sentinelEngine() {
    if (!plan.hasSentinel()) {
      throw new IllegalStateException(
          "this cluster does not imitate Redis with Sentinel; add redisWithSentinel() to its builder");
    }
    return engine();
  }

  /**
   * Returns each node's address for ordinary Redis clients. Every node serves all keys, but with
   * Sentinel only the primary accepts writes.
   */
  public List<URI> redisUris() {
    return nodes.stream().map(TrimaranNode::redisUri).toList();
  }

  /** Returns each node's address for Redis Cluster clients. A standalone cache has none. */
  public List<URI> redisClusterUris() {
    Engine running = engine(Service.CACHE);
    return nodes.stream().map(node -> uri("redis", running.redisClusterPort(node.index))).toList();
  }

  /** Returns the URI for {@code Trimaran.connect}, with the addresses of all systems that run. */
  public String uri() {
    var parameters = new StringJoiner("&", "?", "").setEmptyValue("");
    if (runs(Service.CACHE)) {
      parameters.add("cache=" + hosts(plan.hasSentinel() ? List.of(redisUri()) : redisUris()));
    }
    if (runs(Service.EVENT_STORE)) {
      parameters.add("events=" + String.join(",", eventStoreEndpoints()));
    }
    return "trimaran://"
        + (runs(Service.KEY_VALUE_STORE) ? hosts(etcdEndpoints()) : "")
        + parameters;
  }

  private static String hosts(List<URI> uris) {
    return uris.stream().map(URI::getAuthority).collect(joining(","));
  }

  /** Returns each node's address for etcd clients, such as {@code http://127.0.0.1:21000}. */
  public List<URI> etcdEndpoints() {
    return nodes.stream().map(TrimaranNode::etcdEndpoint).toList();
  }

  /** Returns each node's address for event store clients, as {@code host:port}. */
  public List<String> eventStoreEndpoints() {
    return nodes.stream().map(TrimaranNode::eventStoreEndpoint).toList();
  }

  /**
   * Returns the connection string for KurrentDB's clients.
   *
   * <p>KurrentDB's Java client 1.1.0 keeps sending reads to a killed node until one of its writes
   * has failed.
   */
  public String kurrentConnectionString() {
    return "kurrentdb://" + String.join(",", eventStoreEndpoints()) + "?tls=false";
  }

  @Override
  public Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    if (runs(Service.CACHE)) {
      properties.put("spring.data.redis.url", redisUri().toString());
      properties.put("spring.data.redis.host", HOST);
      properties.put("spring.data.redis.port", Integer.toString(redisUri().getPort()));
    }
    if (plan.hasSentinel()) { // Spring Boot prefers the Sentinel to the address above.
      properties.put("spring.data.redis.sentinel.master", SENTINEL_MASTER_NAME);
      properties.put("spring.data.redis.sentinel.nodes", sentinelUri().getAuthority());
    }
    if (runs(Service.KEY_VALUE_STORE)) {
      properties.put(
          "trimaran.test.etcd-endpoints",
          etcdEndpoints().stream().map(URI::toString).collect(joining(",")));
    }
    if (runs(Service.EVENT_STORE)) {
      properties.put("trimaran.events.endpoints", String.join(",", eventStoreEndpoints()));
      properties.put("trimaran.test.kurrent-connection-string", kurrentConnectionString());
    }
    return properties;
  }

  static URI uri(String scheme, int port) {
    return URI.create(scheme + "://" + HOST + ":" + port);
  }

  /** Returns all nodes, including killed ones. Their names are {@code n1}, {@code n2} and so on. */
  public List<TrimaranNode> nodes() {
    return nodes;
  }

  /**
   * Returns the node with a name.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public TrimaranNode node(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("no node is named " + name + "; choose one of " + nodes));
  }

  /** Returns the primary of a cache key, and waits for a failover if necessary. */
  public TrimaranNode cachePrimary(String key) {
    return nodes.get(engine(Service.CACHE).cachePrimary(key));
  }

  /**
   * Kills the cache's primary and returns it, without waiting for the failover. A sharded cache has
   * several primaries, so use {@link #cachePrimary} to choose the primary of a particular key.
   */
  public TrimaranNode killCachePrimary() {
    return cachePrimary("").kill();
  }

  /**
   * Promotes a replica without a crash, and returns the old primary. The old primary disconnects
   * its clients, discards its unreplicated writes, and answers further writes with {@code
   * READONLY}. Needs {@link ClusterBuilder#redisWithSentinel}.
   *
   * @throws IllegalStateException if no replica is connected to the primary
   */
  public TrimaranNode failOverCache() {
    Engine running = sentinelEngine();
    TrimaranNode old = cachePrimary("");
    requireReplica(running.failOverCache());
    return old;
  }

  /**
   * Lets the cache's connected replicas catch up, so that all earlier writes survive a failover.
   * Replicas also catch up before each test, in {@link #awaitRecovery}, and when a client sends
   * {@code WAIT} or reads from them. Needs {@link ClusterBuilder#redisWithSentinel}.
   *
   * @throws IllegalStateException if no replica is connected to the primary
   */
  public void awaitReplication() {
    requireReplica(sentinelEngine().replicate());
  }

  private static void requireReplica(boolean isConnected) {
    if (!isConnected) {
      throw new IllegalStateException(
          "no replica is connected to the cache's primary; call heal() or resume() first");
    }
  }

  /** Returns the leader of the key-value store, and waits for an election if necessary. */
  public TrimaranNode keyValueLeader() {
    return nodes.get(engine(Service.KEY_VALUE_STORE).leader(Service.KEY_VALUE_STORE));
  }

  /** Returns the leader of the event store, and waits for an election if necessary. */
  public TrimaranNode eventStoreLeader() {
    return nodes.get(engine(Service.EVENT_STORE).leader(Service.EVENT_STORE));
  }

  /**
   * Ends the faults of all nodes, as {@link TrimaranNode#heal} does. Does not wait for recovery.
   */
  public void heal() {
    nodes.forEach(TrimaranNode::healLinks);
    nodes.forEach(TrimaranNode::resume);
  }

  /**
   * Waits until every system serves reads and writes on each node that is running and can reach a
   * majority. If no node has a fault, also waits until the cache has all its replicas again.
   */
  public void awaitRecovery() {
    engine().awaitRecovery();
  }

  /**
   * Selects requests for a fault, by the name of a Redis command or gRPC method, such as {@code
   * INCRBY}, {@code Put} or {@code Append}. A command inside {@code MULTI} selects its {@code
   * EXEC}, except that a disconnect or one of Redis's errors occurs when the command is queued.
   *
   * @throws IllegalArgumentException for a subscription command, or if the name is not one word
   */
  public RequestSelector onRequest(String command) {
    return new RequestSelector(this, command);
  }

  /**
   * Selects any request for a fault, except for {@linkplain Request#isRoutine routine} requests.
   *
   * <p>The toolkit's polls are routine. A toolkit read by query counts as a poll unless it is
   * {@code upToDate()}; select it as {@code ReadEvents}.
   */
  public RequestSelector onAnyRequest() {
    return new RequestSelector(this, "any request", request -> !request.isRoutine());
  }

  /** Selects requests for a fault by a condition, which the servers' threads evaluate. */
  public RequestSelector onRequest(Predicate<Request> condition) {
    return new RequestSelector(this, "a request that meets the condition", condition);
  }

  /**
   * Runs a test's setup or assertions. Meanwhile, no request of any thread fails or counts as a
   * call for {@link EveryCallFails}. An outage ends, but the faults of nodes stay in effect.
   *
   * <p>This hides the application's other threads too, so wait for their results as the {@link
   * #OBSERVER}.
   */
  public void withoutFaults(Runnable action) {
    faults.whileSuspended(() -> {
      action.run();
      return true;
    });
  }

  /** Like {@link #withoutFaults(Runnable)}, but returns the result of the action. */
  public <T extends @Nullable Object> T withoutFaults(Supplier<T> action) {
    return faults.whileSuspended(action);
  }

  /**
   * Evicts a key from the cache's database 0, as a shortage of memory would.
   *
   * @throws IllegalStateException if the key does not exist
   */
  public void evict(String key) {
    if (!engine(Service.CACHE).evict(key)) {
      throw new IllegalStateException("cannot evict " + key + ", because the key does not exist");
    }
  }

  /**
   * Ends a lease of the key-value store as its expiry would. Its keys are deleted, and its holder
   * learns nothing before the next keep-alive.
   *
   * @throws IllegalStateException if the lease does not exist
   */
  public void expireLease(long id) {
    if (!engine(Service.KEY_VALUE_STORE).expireLease(id)) {
      throw new IllegalStateException("cannot expire lease " + id + ", because it does not exist");
    }
  }

  /**
   * Ends all leases, as {@link #expireLease} does.
   *
   * @throws IllegalStateException if there is no lease
   */
  public void expireLeases() {
    Engine running = engine(Service.KEY_VALUE_STORE);
    if (running.leases().stream().filter(running::expireLease).toList().isEmpty()) {
      throw new IllegalStateException("cannot expire any lease, because the store has none");
    }
  }

  /**
   * Makes all watches of the key-value store miss events. This method breaks the watch streams,
   * runs the action, compacts the history, and only then lets the clients reconnect. A watch that
   * resumes from its last revision is canceled with etcd's "compacted" error.
   *
   * @param meanwhile makes the changes that the watches miss; it must not create a watch
   * @throws IllegalStateException if no watch stream is open
   */
  public void compactUnderWatches(Runnable meanwhile) {
    ClassLoader testLoader = Thread.currentThread().getContextClassLoader();
    engine(Service.KEY_VALUE_STORE)
        .compactUnderWatches(() -> {
          ClassLoader serverLoader = Thread.currentThread().getContextClassLoader();
          Thread.currentThread().setContextClassLoader(testLoader);
          try {
            meanwhile.run();
          } finally {
            Thread.currentThread().setContextClassLoader(serverLoader);
          }
        });
  }

  /**
   * Breaks all event store subscriptions and etcd watch streams with the status {@code
   * UNAVAILABLE}, and closes all Redis connections that have subscribed to a channel.
   *
   * @throws IllegalStateException if there is no subscription
   */
  public void dropSubscriptions() {
    if (engine().dropSubscriptions() == 0) {
      throw new IllegalStateException("cannot drop a subscription, because no client has one");
    }
  }

  /**
   * Ends all faults, waits for recovery, and deletes all data. The addresses stay the same.
   *
   * @throws AssertionError afterward, if a {@link RequestFault} has never fired
   */
  public void reset() {
    try {
      faults.verify();
    } finally {
      endFaults();
      ToolkitClients.resetWith(plan, engine(), engine()::clear);
    }
  }

  /** Like {@link #reset}, but leaves the data of an earlier moment. */
  void restore(Engine.Data data) {
    endFaults();
    ToolkitClients.resetWith(plan, engine(), () -> engine().restore(data));
  }

  void endFaults() {
    faults.clear();
    engine().dropDelayedRequests();
    heal();
    awaitRecovery();
  }

  /** Returns the most recent log lines of the servers in this JVM, since this cluster started. */
  public List<String> logs() {
    synchronized (lock) {
      return engine == null ? List.of() : engine.logs();
    }
  }

  /**
   * Stops the nodes and deletes their files.
   *
   * @throws AssertionError afterward, if a {@link RequestFault} has never fired
   */
  @Override
  public void close() {
    try {
      faults.verify();
    } finally {
      stopNodes();
    }
  }

  private void stopNodes() {
    synchronized (lock) {
      if (engine == null || exitHook == null) {
        return;
      }
      try {
        Runtime.getRuntime().removeShutdownHook(exitHook);
      } catch (IllegalStateException e) {
        // The JVM is exiting. A second stop by the hook has no effect.
      }
      exitHook = null;
      engine.stop();
      ToolkitClients.notifyStopped(plan, engine);
    }
  }
}
