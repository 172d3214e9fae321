package dev.trimaran.server.kv;

import static io.grpc.protobuf.services.HealthStatusManager.SERVICE_NAME_ALL_SERVICES;

import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.api.KvApi;
import dev.trimaran.raft.kv.api.auth.AuthLayer;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.config.AuthConfig;
import dev.trimaran.raft.kv.api.config.EtcdVersion;
import dev.trimaran.raft.kv.api.config.KvApiConfig;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvMachine;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.server.config.SecurityConfig;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.TlsConfig;
import dev.trimaran.server.gateway.JsonGateway;
import dev.trimaran.server.host.NodeChecks;
import dev.trimaran.server.host.NodeMemory;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.host.Topology;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.member.MemberAccess;
import dev.trimaran.server.member.MemberService;
import dev.trimaran.server.metrics.CommitMetrics;
import dev.trimaran.server.metrics.Exposition;
import dev.trimaran.server.metrics.GrpcMetrics;
import dev.trimaran.server.metrics.KvMetrics;
import dev.trimaran.server.metrics.LoopDelays;
import dev.trimaran.server.metrics.RequestCounts;
import dev.trimaran.server.metrics.RoundTripMetrics;
import dev.trimaran.server.plain.DirectCalls;
import dev.trimaran.server.plain.FrameHandler;
import dev.trimaran.server.plain.PlainCalls;
import dev.trimaran.server.port.ClientLoops;
import dev.trimaran.server.port.Ports;
import dev.trimaran.server.probe.EndpointsRoute;
import dev.trimaran.server.probe.Health;
import dev.trimaran.server.tls.ServerTls;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the key-value store within a server process, and serves its TCP ports. */
public final class KvServer implements AutoCloseable {

  /** The etcd version that this server is compatible with. */
  public static final String ETCD_VERSION = "3.6.14";

  private static final Logger LOG = LoggerFactory.getLogger(KvServer.class);

  private final RaftNode node;
  private final KvApi api;
  private final KvReader reader;
  private final RoundTripMetrics roundTrips;
  private final GrpcMetrics calls;
  private final RaftHost host;
  private final ApiLimits limits;
  private final List<ServerServiceDefinition> services;
  private final List<MultiCollector> metrics;
  private final PlainCalls plain;
  private final HealthStatusManager grpcHealth = new HealthStatusManager();
  private final AtomicBoolean isDraining = new AtomicBoolean();

  private final Topology topology;
  private final ServerConfig config;

  private record Listening(Health health, JsonGateway gateway, Ports ports) {}

  private volatile @Nullable Listening listening;

  /** Starts the store, which serves only {@link #directPort} until {@link #listen} is called. */
  public KvServer(RaftHost host, ServerConfig config) throws IOException {
    this.host = host;
    this.config = config;
    this.topology = host.topology();
    long quotaBytes = quotaBytes(config);
    this.limits = apiLimits(config, quotaBytes);
    KvMachine machine =
        new KvMachine(
            new KvLimits(
                quotaBytes, KvLimits.DEFAULT.maxLeases(), KvLimits.DEFAULT.compactedPerBatch()),
            host.memory());
    var commits = new CommitMetrics(machine, host.world().clock());
    this.node = host.groups().start(nodeConfig(config, host, limits), commits);
    this.reader = machine.reader();
    snapshotWhenAuthIsEnabled(reader);
    this.roundTrips = new RoundTripMetrics(node, host.world().clock());
    String version = config.client().etcdVersion().orElse(ETCD_VERSION);
    this.api =
        new KvApi(
            node,
            machine,
            host.world().clock(),
            host.world().randomness(),
            new KvApiConfig(
                topology.clusterId(),
                topology.self(),
                host.members(),
                version,
                limits,
                config.store().retention(),
                authConfig(config)));
    api.members().usePeerUrls(host.peerUrls());
    this.services = host.instrument(services(host.memberService()));
    this.calls = new GrpcMetrics(services);
    this.metrics =
        List.of(
            new KvMetrics(node, reader, api, quotaBytes, version),
            calls,
            commits,
            roundTrips,
            host.peers());
    this.plain = new PlainCalls(services, calls, limits.maxMessageBytes());
  }

  /**
   * Opens the ports. The store then accepts requests, but may not have a leader yet.
   *
   * @param others the metrics of the other roles in this process
   * @param otherChecks additional checks for {@code /readyz} by name, each returning a failure
   *     reason or an empty string
   * @throws IOException if a TCP port cannot be bound; the message suggests a remedy
   */
  public void listen(List<MultiCollector> others, Map<String, Supplier<String>> otherChecks)
      throws IOException {
    Map<String, Supplier<String>> checks = NodeChecks.of(host, otherChecks);
    var health =
        new Health(node, reader, checks, api.auth()::pendingReason, api.auth()::catchUpReason);
    checks.values().forEach(api::addStatusCheck);
    var exposition = new Exposition(metrics, others);
    var gateway = new JsonGateway(services, calls, limits.maxMessageBytes(), host.memory());
    Supplier<HttpReply> onClientPort =
        hidesEventNames(config) ? exposition::scrapeWithoutEventNames : exposition::scrape;
    Ports ports =
        Ports.open(
            ClientLoops.start(),
            portOptions(host.tls())
                .withFrames(() -> new FrameHandler(plain, config.client().maxConcurrentStreams())),
            services,
            new HttpRoutes(routes(health, onClientPort), HttpGuard.OPEN, gateway),
            new HttpRoutes(routes(health, exposition::scrape)));
    listening = new Listening(health, gateway, ports);
    roundTrips.start();
  }

  /** Reports the delays of this role's event loops. Call this method after {@link #listen}. */
  public void watchLoops(LoopDelays delays) {
    delays.watch(ServerConfig.Role.KV, node::probeLoops);
    Objects.requireNonNull(listening).ports.watchLoops(delays, ServerConfig.Role.KV);
  }

  /** Returns a port for a client in this JVM. */
  public DirectPort directPort() {
    return new DirectCalls(
        plain,
        Ports.Address.ofClients(config, host.tls()).stream()
            .allMatch(address -> address.tls().acceptsClearText()));
  }

  private Map<String, HttpRoute> routes(Health health, Supplier<HttpReply> scrape) {
    Map<String, HttpRoute> routes = new HashMap<>(health.routes());
    String versions = new EtcdVersion(config.client().etcdVersion().orElse(ETCD_VERSION)).json();
    routes.put(
        "/version", query -> CompletableFuture.completedFuture(HttpReply.json(200, versions)));
    routes.put(EndpointsRoute.PATH, EndpointsRoute.of(config, ServerConfig.Role.KV));
    routes.put("/metrics", Exposition.route(scrape));
    return routes;
  }

  /** Returns whether the event store asks for credentials that this store's clients may lack. */
  private static boolean hidesEventNames(ServerConfig config) {
    return config.events().authentication()
        || config.security().events().filter(TlsConfig::authenticates).isPresent();
  }

  /**
   * Takes a snapshot whenever authentication is turned on. A node restarts from its latest
   * snapshot, and may need a quorum to apply the log after it. With an older snapshot, the node
   * would show its status and members to anonymous clients until then.
   */
  private void snapshotWhenAuthIsEnabled(KvReader reader) {
    var wasEnabled = new AtomicBoolean(reader.auth().isEnabled());
    reader.onAuthChange(state -> {
      if (!wasEnabled.getAndSet(state.isEnabled()) && state.isEnabled()) {
        var _ = node.takeSnapshot();
      }
    });
  }

  /** Returns all gRPC services of the store's port, each behind the permission table. */
  private List<ServerServiceDefinition> services(MemberService members) {
    AuthLayer auth = api.auth();
    members.useClientUrls(id -> api.members().published(id).getClientURLsList());
    members.access().useStore(auth);
    List<ServerServiceDefinition> services = new ArrayList<>();
    for (ServerServiceDefinition service : api.services()) {
      boolean changesMembers =
          service.getServiceDescriptor().getName().equals(ClusterGrpc.SERVICE_NAME);
      services.add(
          changesMembers ? members.access().guard(service, MemberAccess.Port.STORE) : service);
    }
    services.add(auth.guard(members.on(MemberAccess.Port.STORE).bindService()));
    services.add(auth.guard(grpcHealth.getHealthService().bindService()));
    grpcHealth.setStatus(SERVICE_NAME_ALL_SERVICES, ServingStatus.NOT_SERVING);
    var _ =
        auth.ready()
            .thenRun(() -> grpcHealth.setStatus(SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING));
    return services;
  }

  private static AuthConfig authConfig(ServerConfig config) {
    SecurityConfig.Auth auth = config.security().auth();
    return new AuthConfig(
        auth.tokenTtl(),
        auth.bcryptCost(),
        auth.certificateUsers(),
        auth.rootPassword().map(ServerConfig.Secret::value));
  }

  /**
   * Returns the effective quota, which is the smaller of the configured quota and the store's share
   * of the heap. A store that outgrew the heap would crash all nodes at the same time, because they
   * store the same data.
   */
  public static long quotaBytes(ServerConfig config) {
    MemoryPlan plan = NodeMemory.account(config).plan();
    long heapShare = plan.kvBytes();
    long quota = config.store().quotaBytes();
    if (quota > heapShare) {
      LOG.info(
          "the key-value store is limited to {} MiB by the heap size of {} MiB; to raise the limit,"
              + " {}",
          heapShare >> 20,
          plan.heapBytes() >> 20,
          Hosting.isGuest()
              ? "raise the memory budget"
              : "raise the container's memory limit, or enlarge the heap with TRIMARAN_JAVA_OPTS=-Xmx...");
    }
    return Math.min(quota, heapShare);
  }

  private Ports.PortOptions portOptions(ServerTls tls) {
    return new Ports.PortOptions(
        host.memory(),
        "--listen-client",
        Ports.Address.ofClients(config, tls),
        Ports.Address.ofMetrics(config, tls),
        false,
        limits.maxMessageBytes(),
        config.client().maxConcurrentStreams(),
        Optional.of(calls));
  }

  private static RaftNodeConfig nodeConfig(ServerConfig config, RaftHost host, ApiLimits api) {
    NodeLimits node = NodeLimits.DEFAULT;
    return host.nodeConfig()
        .withLimits(
            new NodeLimits(
                Math.max(node.maxCommandBytes(), config.client().maxRequestBytes() + 1024),
                node.maxInFlight(),
                node.maxReads(),
                node.inboxCapacity(),
                node.maxApplyLag(),
                node.maxAskBytes(),
                api.requestTimeout(),
                node.closeTimeout()));
  }

  private static ApiLimits apiLimits(ServerConfig config, long quotaBytes) {
    return new ApiLimits(
        config.client().maxRequestBytes(),
        config.client().maxTxnOps(),
        quotaBytes,
        config.raft().election(),
        config.client().progressInterval());
  }

  /**
   * Publishes this node's name and addresses to the cluster. The returned future cannot complete
   * until this node has caught up and, if an initial root password is set, has a root user.
   */
  public CompletableFuture<Void> publish() {
    return api.members()
        .publish(
            node,
            Member.newBuilder()
                .setID(topology.self().value())
                .setName(config.member().name())
                .addAllPeerURLs(topology.selfSpec().peerUrls())
                .addAllClientURLs(config.client().advertisedUrls())
                .build())
        .thenCompose(_ -> api.auth().ready().applyToEither(node.stopped(), done -> done));
  }

  /** Returns this node's member ID, as shown in response headers and the member list. */
  public String memberId() {
    return topology.self().toString();
  }

  public String clusterId() {
    return Long.toHexString(topology.clusterId());
  }

  /** Returns read access to this node's state machine, which checks no permissions by default. */
  public KvReader reader() {
    return reader;
  }

  /** Returns the JSON gateway. */
  public HttpPostHandler gateway() {
    return Objects.requireNonNull(listening).gateway;
  }

  /** Returns the totals of the completed reads, writes, transactions and compactions. */
  public RequestCounts requests() {
    return calls.completedCalls("etcdserverpb.KV");
  }

  /** Returns the TCP ports that clients can connect to. */
  public List<Integer> clientPorts() {
    return Objects.requireNonNull(listening).ports.clientPorts();
  }

  /**
   * Returns a future that completes when the node has stopped, or fails if a fatal error stopped
   * it.
   */
  public CompletableFuture<Void> stopped() {
    return node.stopped();
  }

  /** Fails readiness checks, and stops accepting calls. */
  public void drain() {
    if (isDraining.getAndSet(true)) {
      return;
    }
    grpcHealth.enterTerminalState();
    plain.drain();
    if (listening instanceof Listening open) {
      open.health.drain();
      open.gateway.drain();
      open.ports.drain();
    }
  }

  /** Waits after {@link #drain} until the accepted calls have finished, for a limited time. */
  public void awaitCalls() {
    if (listening instanceof Listening open) {
      open.ports.awaitCalls(List.of(open.gateway.streams(), plain.streams()), node.stopped());
    }
  }

  /** Shuts down gracefully: finishes the accepted calls, transfers leadership and closes files. */
  @Override
  public void close() {
    roundTrips.close();
    drain();
    awaitCalls();
    node.close();
    plain.close();
    if (listening instanceof Listening open) {
      open.ports.close();
    }
    api.close();
  }
}
