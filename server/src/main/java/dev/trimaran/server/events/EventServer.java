package dev.trimaran.server.events;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.access.Access;
import dev.trimaran.events.node.api.KurrentApi;
import dev.trimaran.events.node.api.backup.BackupService;
import dev.trimaran.events.node.api.call.ApiConfig;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.reply.PackMark;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.cluster.MemberDiscovery;
import dev.trimaran.events.node.cluster.NodeAddress;
import dev.trimaran.events.node.cluster.RaftBarrier;
import dev.trimaran.events.node.group.GroupContext;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.log.EventLogContext;
import dev.trimaran.events.node.log.EventLogService;
import dev.trimaran.events.node.log.ProjectionReports;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.events.node.vault.DecryptingReader;
import dev.trimaran.events.node.vault.EncryptingWriter;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.events.node.vault.SubjectsService;
import dev.trimaran.events.node.vault.Vault;
import dev.trimaran.events.node.write.IdempotentWriter;
import dev.trimaran.events.node.write.MetadataOnlyWriter;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.events.node.write.UndeletingWriter;
import dev.trimaran.events.node.write.WriteQueue;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.HostedGroups;
import dev.trimaran.server.host.NodeChecks;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.http.HttpGuard;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.MessageSplitter;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.member.MemberAccess;
import dev.trimaran.server.metrics.EventMetrics;
import dev.trimaran.server.metrics.Exposition;
import dev.trimaran.server.metrics.KurrentMetrics;
import dev.trimaran.server.metrics.LoopDelays;
import dev.trimaran.server.metrics.RequestCounts;
import dev.trimaran.server.port.ClientLoops;
import dev.trimaran.server.port.Ports;
import dev.trimaran.server.probe.EndpointsRoute;
import dev.trimaran.server.probe.EventProbes;
import io.grpc.BindableService;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the event store within a server process. As in KurrentDB, gRPC and HTTP/1.1 are served on a
 * single TCP port.
 */
public final class EventServer implements AutoCloseable {

  /**
   * The maximum number of concurrent calls on one connection. Each open subscription counts as a
   * call.
   */
  private static final int MAX_CALLS = 10_000;

  /**
   * The idle time before a keepalive ping, as in KurrentDB. The time is short because an
   * unreachable subscriber uses memory and occupies a place in its consumer group until the server
   * notices that it is gone.
   */
  private static final Duration KEEPALIVE_TIME = Duration.ofSeconds(10);

  /**
   * The number of bytes by which a gRPC message may exceed the maximum append size, to allow for
   * protocol overhead.
   */
  private static final int MESSAGE_MARGIN_BYTES = 1 << 20;

  private static final long RETRY_MS = 100;

  private final EventNode node;
  private final @Nullable Vault vault;

  /** The reader that decrypts personal data for clients, or null if no master key is configured. */
  private final @Nullable DecryptingReader decrypting;

  /** Whether readiness waits for {@link Vault#isVerified}. */
  private final boolean mayHaveKeys;

  private final CatchUp catchUp;
  private final Map<String, Supplier<String>> checks;
  private final EventProbes probes;
  private final MemberDiscovery members;
  private final PersistentGroups groups;
  private final ProjectionReports reports;
  private final KurrentMetrics kurrent;
  private final Ports ports;
  private final EventWriter writer;
  private final WriteQueue writes;
  private final CallMemory calls;
  private final ServerConfig.Events config;

  /** The components that the dashboard uses. The reader does not decrypt personal data. */
  public record Parts(
      EventReader reader,
      LinkReader links,
      Heads heads,
      EventWriter writer,
      PersistentGroups groups,
      ProjectionReports projections) {}

  private EventServer(
      RaftHost host,
      ServerConfig config,
      List<MultiCollector> others,
      Map<String, Supplier<String>> checks)
      throws IOException {
    this.config = config.events();
    this.calls = new CallMemory(host.memory(), host.world().clock());
    HostPort advertised = config.events().advertise();
    this.node =
        EventNode.start(
            host.groups(),
            host.world(),
            EventNodeConfig.of(host.nodeConfig(HostedGroups.EVENTS), config.events().limits())
                .withScavenge(ScavengeConfig.DEFAULT.withEndpoint(advertised.toString())),
            host.memory());
    this.vault = vault(host, config.events());
    this.decrypting =
        vault == null
            ? null
            : new DecryptingReader(node.reader(), node.links(), node.queries(), vault);
    this.mayHaveKeys = mayHaveData(host, Vault.GROUP);
    this.catchUp =
        new CatchUp(node.raft(), host.world().clock(), mayHaveData(host, HostedGroups.EVENTS));
    this.checks = withOwnChecks(checks, host.members());
    this.probes = new EventProbes(node, NodeChecks.of(host, this.checks).values());
    this.members =
        new MemberDiscovery(
            node.raft(),
            new NodeAddress(advertised.host(), advertised.port()),
            node.tables(),
            id -> host.members().list().member(id));
    ClientLoops loops = ClientLoops.start();
    this.writer = writer(host);
    this.writes = new WriteQueue(node.reader(), host.world().loops()::offload);
    EventServices services =
        new EventServices(
            events(),
            links(),
            queued(new MetadataOnlyWriter(writer, events())),
            new RaftBarrier(node.raft()),
            members,
            host.world().clock(),
            host.world().randomness(),
            config.events().limits(),
            loops,
            ApiConfig.DEFAULT.withPackMark(packMark()),
            calls);
    this.groups = PersistentGroups.start(ports(host));
    this.reports = new ProjectionReports(host.world().clock());
    this.kurrent = new KurrentMetrics(node, groups, reports, config.member().dataDir());
    Access access = access(host);
    try {
      this.ports =
          Ports.open(
              loops,
              portOptions(host, config),
              host.instrument(
                  access.guard(
                      new KurrentApi(services)
                          .definitions(others(host, services, access), this::statistics))),
              routes(others, access, EndpointsRoute.of(config, ServerConfig.Role.EVENTS)));
    } catch (IOException e) {
      closeStore();
      throw e;
    }
    new AdminPassword(access, config.events(), this::ready, () -> node.raft().stopped().isDone())
        .start();
  }

  private Ports.PortOptions portOptions(RaftHost host, ServerConfig config) {
    PortTls tls = new PortTls(host.tls().events());
    boolean ownsMetricsPort = !config.roles().contains(ServerConfig.Role.KV);
    return new Ports.PortOptions(
        host.memory(),
        "--events-listen",
        List.of(new Ports.Address(config.events().listen(), tls)),
        ownsMetricsPort ? Ports.Address.ofMetrics(config, host.tls()) : Optional.empty(),
        config.events().authentication() || vault != null,
        config.events().limits().appendBytes() + MESSAGE_MARGIN_BYTES,
        MAX_CALLS,
        Optional.of(kurrent.calls()),
        KEEPALIVE_TIME,
        Optional.empty());
  }

  private Access access(RaftHost host) {
    var outside =
        new Access.AccessContext(
            node.reader(),
            node.writer(),
            node.raft()::readIndex,
            host.world().clock(),
            host.world().randomness(),
            AdminPassword.configured(config),
            calls);
    return config.authentication()
        ? Access.guarded(outside, config.requiresPasswordChange())
        : Access.open(outside);
  }

  private @Nullable Vault vault(RaftHost host, ServerConfig.Events events) throws IOException {
    MasterKeys masters = events.masterKeys().orElse(null);
    try {
      if (masters == null && Vault.existsOn(host.world().disk())) {
        throw new IOException(
            "this node stores encryption keys for data subjects, but no master key is configured;"
                + " start it with the same --events-master-key-file as before");
      }
      return masters == null
          ? null
          : Vault.start(
              host.groups(),
              host.nodeConfig(HostedGroups.SUBJECT_KEYS),
              masters,
              host.agreement()::masterKeyObstacle,
              node.tables());
    } catch (IOException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  /** The first node that runs a new Raft group has no quorum for it, but must become ready. */
  private static boolean mayHaveData(RaftHost host, long group) {
    MemberList list = host.members().list();
    return list.voters().size() == 1
        || list.group(group).filter(MemberList.Group::established).isPresent();
  }

  private boolean awaitsKeyCheck() {
    return vault != null && mayHaveKeys && !vault.isVerified();
  }

  private Map<String, Supplier<String>> withOwnChecks(
      Map<String, Supplier<String>> others, Membership membership) {
    Map<String, Supplier<String>> all = new LinkedHashMap<>(others);
    all.put("events", () -> node.problem().isEmpty() ? catchUp.problem() : node.problem());
    if (vault != null) {
      all.put(
          "master_key", () -> awaitsKeyCheck() ? "the master key has not been checked yet" : "");
      membership.addGate(
          member -> member.isActive() && awaitsKeyCheck() ? "the check of its master key" : null);
    }
    return all;
  }

  /** Returns the readiness checks that were passed to {@link #start}, and this store's own. */
  public Map<String, Supplier<String>> checks() {
    return checks;
  }

  private void closeStore() {
    groups.close();
    members.close();
    if (vault != null) {
      vault.close();
    }
    node.close();
  }

  private EventReader events() {
    return decrypting == null ? node.reader() : decrypting;
  }

  private LinkReader links() {
    return decrypting == null ? node.links() : decrypting;
  }

  private QueryReader queries() {
    return decrypting == null ? node.queries() : decrypting;
  }

  private static PackMark packMark() {
    long[] mark = MessageSplitter.mark();
    return new PackMark(mark[0], mark[1]);
  }

  private Map<String, String> statistics() {
    Map<String, String> statistics = new HashMap<>();
    node.scavenging()
        .status()
        .statistics()
        .forEach((name, value) -> statistics.put("es-scavenge-" + name, value.toString()));
    return statistics;
  }

  private EventWriter writer(RaftHost host) {
    var truncation = new Truncation(node.reader(), host.world().randomness());
    var idempotent = new IdempotentWriter(node.writer(), node.reader());
    return new EncryptingWriter(
        new UndeletingWriter(idempotent, node.reader(), truncation), vault, node.reader());
  }

  /**
   * With a key store, every call has its own thread, on which it may wait. A shared queue would
   * make it wait for the keys of all other calls.
   */
  private EventWriter queued(EventWriter blocking) {
    return vault == null ? writes.before(blocking) : blocking;
  }

  private GroupContext ports(RaftHost host) {
    return new GroupContext(
        events(),
        links(),
        node.writer(),
        node.raft()::readIndex,
        members,
        host.world().clock(),
        host.world().randomness(),
        config.limits().eventBytes(),
        node.raft()::fail,
        calls);
  }

  private EventLogContext logContext(EventServices services) {
    return new EventLogContext(
        events(),
        queries(),
        queued(writer),
        new Truncation(node.reader(), services.randomness()),
        services.barrier(),
        services.clock(),
        services.randomness(),
        calls);
  }

  private List<BindableService> others(RaftHost host, EventServices services, Access access) {
    List<BindableService> others =
        new ArrayList<>(access.services(node.raft(), members, groups, node.scavenging()));
    others.add(new KurrentApi(services).persistentSubscriptions(groups));
    others.add(new EventLogService(logContext(services), reports));
    others.add(new SubjectsService(vault));
    others.add(host.memberService().on(MemberAccess.Port.EVENTS));
    others.add(
        new BackupService(
            node.raft().log(), node.index(), node.heads(), services, host.topology().clusterId()));
    return others;
  }

  /**
   * Starts the event store. The store accepts requests when this method returns, but may not have a
   * leader yet.
   *
   * @param others callbacks that register the metrics of the other roles in this process
   * @param checks additional checks for {@code /readyz} by name, each returning a failure reason or
   *     an empty string
   * @throws IOException if a file cannot be opened or a TCP port cannot be bound; the message
   *     suggests a remedy
   */
  public static EventServer start(
      RaftHost host,
      ServerConfig config,
      List<MultiCollector> others,
      Map<String, Supplier<String>> checks)
      throws IOException {
    return new EventServer(host, config, others, checks);
  }

  private HttpRoutes routes(List<MultiCollector> others, Access access, HttpRoute endpoints) {
    EventPages pages = new EventPages(node, members, groups, config);
    Exposition exposition = new Exposition(List.of(metrics()), others);
    Map<String, HttpRoute> routes = new HashMap<>();
    routes.putAll(EventPages.waitRoutes(probes, ready()));
    routes.put("/health/ready", probes::ready);
    routes.put("/livez", probes::live);
    routes.put("/readyz", probes::allReady);
    routes.put("/gossip", query -> completed(pages.gossip()));
    routes.put(EndpointsRoute.PATH, endpoints);
    routes.put("/info", query -> completed(pages.info()));
    routes.put("/stats", query -> completed(pages.stats()));
    routes.put("/metrics", Exposition.route(exposition::scrape));
    return new HttpRoutes(routes, guard(access));
  }

  /**
   * Requires authentication for statistics and metrics. The health probes are public, and so are
   * {@code /endpoints}, {@code /gossip} and {@code /info}, which clients read before they
   * authenticate.
   */
  private static HttpGuard guard(Access access) {
    return (path, authorization) ->
        path.equals("/stats") || path.equals("/metrics")
            ? CompletableFuture.supplyAsync(
                () -> access.isAuthenticated(authorization), task -> Thread.ofVirtual().start(task))
            : CompletableFuture.completedFuture(true);
  }

  private static CompletableFuture<HttpReply> completed(HttpReply reply) {
    return CompletableFuture.completedFuture(reply);
  }

  /** Returns the store of the encryption keys, if a master key is configured. */
  public Optional<Vault> keyStore() {
    return Optional.ofNullable(vault);
  }

  /** Returns whether this node can direct clients to the leader. */
  public boolean knowsLeaderAddress() {
    return members.leader() != null;
  }

  public Parts parts() {
    return new Parts(node.reader(), node.links(), node.heads(), writer, groups, reports);
  }

  /** Returns the totals of the appends that clients have sent to this node. */
  public RequestCounts appends() {
    return kurrent.appends();
  }

  /** Returns the event store's Prometheus metrics. */
  public EventMetrics metrics() {
    return new EventMetrics(node, groups, kurrent);
  }

  /** Reports the delays of this role's event loops. */
  public void watchLoops(LoopDelays delays) {
    delays.watch(ServerConfig.Role.EVENTS, node.raft()::probeLoops);
    ports.watchLoops(delays, ServerConfig.Role.EVENTS);
  }

  /** Returns the address that clients connect to. */
  public HostPort address() {
    return new HostPort(config.listen().host(), ports.clientPorts().getFirst());
  }

  /**
   * Returns a future that completes when there is a leader and this node has applied all previously
   * committed entries.
   */
  public CompletableFuture<Void> ready() {
    return catchUp
        .attempt()
        .thenCompose(isCurrent ->
            (isCurrent && !awaitsKeyCheck()) || node.raft().stopped().isDone()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> {},
                        CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS))
                    .thenCompose(_ -> ready()));
  }

  /**
   * Returns a future that completes when the node has stopped, or fails if a fatal error stopped
   * it.
   */
  public CompletableFuture<Void> stopped() {
    CompletableFuture<Void> events = node.raft().stopped();
    return vault == null
        ? events
        : CompletableFuture.anyOf(events, vault.stopped()).thenCompose(_ -> events);
  }

  /** Fails readiness checks, and stops accepting calls. */
  public void drain() {
    probes.drain();
    ports.drain();
  }

  /** Waits after {@link #drain} until the accepted calls have finished, for a limited time. */
  public void awaitCalls() {
    ports.awaitCalls(List.of(), node.raft().stopped());
  }

  /** Shuts down gracefully: finishes the accepted calls, transfers leadership and closes files. */
  @Override
  public void close() {
    drain();
    awaitCalls();
    closeStore();
    ports.close();
  }
}
