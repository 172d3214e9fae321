package dev.trimaran.server;

import static java.util.Objects.requireNonNull;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Servers in the test's JVM that communicate over loopback. Nodes are numbered from 1, and keep
 * their ports across restarts. The static methods run a single server. A later flag overrides an
 * earlier one.
 */
public final class InProcessCluster implements AutoCloseable {

  private record Listener(int node, Port port) {}

  private final Path directory;
  private final List<Integer> founders;
  private final List<String> commonFlags;
  private final Map<Listener, Integer> ports = new ConcurrentHashMap<>();
  private final Map<Listener, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final Map<Integer, RunningRoles> running = new ConcurrentHashMap<>();

  /** Creates a cluster without starting a node. */
  public InProcessCluster(Path directory, int founders, String... commonFlags) {
    this.directory = directory;
    this.founders = IntStream.rangeClosed(1, founders).boxed().toList();
    this.commonFlags = List.of(commonFlags);
  }

  /** Returns the settings of a single server, n1, whose ports the operating system chooses. */
  public static ServerConfig single(Path data, String... flags) {
    return single(data, Map.of(), List.of(flags));
  }

  /** Returns the settings of a single server that has environment variables. */
  public static ServerConfig single(
      Path data, Map<String, String> environment, List<String> flags) {
    List<String> words = new ArrayList<>(List.of("--name=n1", "--data-dir=" + data));
    for (String listener :
        List.of("listen-client", "listen-peer", "events-listen", "cache-listen")) {
      words.add("--" + listener + "=127.0.0.1:0");
    }
    words.addAll(flags);
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, environment));
  }

  /** Starts a server without waiting until it is ready. */
  public static RunningRoles launch(ServerConfig config) throws IOException {
    return RunningRoles.start(config, ServerTls.load(config));
  }

  /** Starts a server and waits until all of its roles are ready. */
  public static RunningRoles startReady(ServerConfig config) throws IOException {
    RunningRoles node = launch(config);
    try {
      awaitRoles(node);
      return node;
    } catch (RuntimeException e) {
      node.close();
      throw e;
    }
  }

  private static void awaitRoles(RunningRoles node) {
    join(node.ready());
    var cache = node.cache();
    if (cache != null) {
      join(cache.ready());
    }
  }

  /** Returns the result of a future, with the usual timeout. */
  public static <T> T join(CompletableFuture<T> future) {
    return future.copy().orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  public static KvServer kv(RunningRoles node) {
    return requireNonNull(node.store());
  }

  public int port(int node, Port port) {
    return ports.computeIfAbsent(new Listener(node, port), _ -> FreePorts.pick());
  }

  public String address(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  /** Returns the founders' addresses, separated by commas. */
  public String addresses(Port port) {
    return founders.stream().map(node -> address(node, port)).collect(Collectors.joining(","));
  }

  public ServerConfig config(int node, String... flags) {
    List<String> words = new ArrayList<>(List.of("--name=n" + node));
    words.add("--listen-client=" + address(node, Port.CLIENT));
    words.add("--listen-peer=" + address(node, Port.PEER));
    words.add("--events-listen=" + address(node, Port.EVENTS));
    words.add("--cache-listen=" + address(node, Port.CACHE));
    if (founders.size() > 1 && founders.contains(node)) {
      words.add(
          founders.stream()
              .map(each -> "n" + each + "=" + address(each, Port.PEER))
              .collect(Collectors.joining(",", "--initial-cluster=", "")));
    }
    words.addAll(commonFlags);
    words.addAll(List.of(flags));
    if (words.stream().anyMatch(word -> word.startsWith("--cache-shards"))) {
      words.add("--cache-cluster-listen=" + address(node, Port.CACHE_CLUSTER));
      words.add("--cache-bus-listen=" + address(node, Port.CACHE_BUS));
    }
    return single(directory.resolve("n" + node), Map.of(), words);
  }

  /** Returns the founders' settings. */
  public List<ServerConfig> configs() {
    return founders.stream().map(this::config).toList();
  }

  /** Starts a node without waiting until it is ready. */
  public RunningRoles start(int node, String... flags) throws IOException {
    RunningRoles started = launch(config(node, flags));
    running.put(node, started);
    return started;
  }

  /** Starts the founders and waits until they are ready. */
  public InProcessCluster startAll(String... flags) {
    try {
      // A node with a new role waits for a majority, so the nodes must be started concurrently.
      Concurrently.forEach(founders, node -> start(node, flags));
      awaitReady();
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Waits until all roles of all running nodes are ready. */
  public void awaitReady() {
    running.values().forEach(InProcessCluster::awaitRoles);
  }

  public RunningRoles node(int node) {
    return requireNonNull(running.get(node), "n" + node + " is not running");
  }

  public RaftHost host(int node) {
    return requireNonNull(node(node).host());
  }

  /** Returns a gRPC channel, which is closed with the cluster. */
  public ManagedChannel channel(int node, Port port) {
    return channels.computeIfAbsent(
        new Listener(node, port),
        _ ->
            NettyChannelBuilder.forTarget(address(node, port))
                .usePlaintext()
                .maxInboundMessageSize(64 << 20)
                .build());
  }

  /** Shuts a node down gracefully. */
  public void stop(int node) {
    requireNonNull(running.remove(node)).close();
  }

  /** Shuts all nodes down. They can be started again. */
  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    channels.clear();
    Concurrently.forEach(List.copyOf(running.keySet()), this::stop);
  }
}
