package dev.trimaran.server.dashboard;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.trace.FlightRecorder;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.TlsConfig;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The inspection tools of a node: the flight recorder (an in-memory trace of Raft activity), fault
 * injection and the web dashboard.
 */
public final class Dashboard implements AutoCloseable {

  /**
   * The systems that run in this process. A field is null if this node does not run that system.
   */
  public record Systems(
      @Nullable KvServer store, @Nullable CacheServer cache, @Nullable EventServer events) {}

  /** The nodes share a machine, which would stall if they all started a JVM at the same time. */
  private static final long FAULT_WORKER_STAGGER_MS = 3_000;

  private static final long DEFAULT_TRACE_BYTES = 16 << 20;
  private static final long MIN_TRACE_LIMIT_BYTES = 256 << 10;

  private final ServerConfig config;
  private final long recorderBytes;
  private final long collectorBytes = traceBytes(DEFAULT_TRACE_BYTES, Hosting.heapBytes());
  private final String incarnation = Long.toHexString(Instruments.micros());
  private final @Nullable FlightRecorder recorder;
  private final InjectedFaults faults = new InjectedFaults();
  private @Nullable TraceFile file;
  private @Nullable WebServer server;
  private @Nullable LoadSampler sampler;
  private @Nullable FaultWorker faultWorker;

  /** Creates the flight recorder. Nothing is served until {@link #serve} is called. */
  public Dashboard(ServerConfig config) {
    this.config = config;
    long configured = config.inspection().traceBytes();
    recorderBytes = configured == 0 ? 0 : traceBytes(configured, Hosting.heapBytes());
    recorder = recorderBytes == 0 ? null : new FlightRecorder(recorderBytes);
  }

  /** Fits a trace into a heap. A size that the operator has chosen may take more of it. */
  static long traceBytes(long configured, long heapBytes) {
    long limit = heapBytes / (configured == DEFAULT_TRACE_BYTES ? 128 : 16);
    return Math.min(configured, Math.max(limit, MIN_TRACE_LIMIT_BYTES));
  }

  /** Returns the recorder and the fault injector to pass to the roles at startup. */
  public Instruments instruments() {
    return config.inspection().chaos()
        ? new Instruments(recorder, faults, faults::decorate, UnaryOperator.identity())
        : new Instruments(recorder, LinkFaults.NONE);
  }

  /**
   * Opens the trace file and the dashboard's TCP port, if they are configured.
   *
   * @param membership the member list, or null if this node runs no Raft group
   * @throws IOException if either cannot be opened; the message suggests a remedy
   */
  public void serve(
      Systems systems,
      @Nullable Membership membership,
      ServerTls certificates,
      MemoryAccount memory)
      throws IOException {
    Path path = config.inspection().traceFile().orElse(null);
    if (path != null && recorder != null) {
      file = new TraceFile(recorder, path);
    }
    ServerConfig.Dashboard given = config.inspection().dashboard().orElse(null);
    memory.pool(Purpose.TRACES).add(recorderBytes + (given == null ? 0 : collectorBytes));
    if (given != null) {
      var nodes = new DashboardNodes(given, config.member().name(), membership);
      var tls = new PortTls(certificates.dashboard());
      var dialer = new DashboardDialer(given.password(), tls, certificates.dashboardDialer());
      sampler = new LoadSampler(systems);
      Map<String, Route> routes = routes(given, nodes, systems, dialer, sampler.history());
      StartupProbes.release(given.listen());
      server = new WebServer(given, tls, nodes, routes, memory);
    }
  }

  private Map<String, Route> routes(
      ServerConfig.Dashboard dashboardConfig,
      DashboardNodes nodes,
      Systems systems,
      DashboardDialer dialer,
      LoadHistory load) {
    Map<String, Route> routes = new HashMap<>();
    boolean hasPassword = dashboardConfig.password().isPresent();
    addKeys(routes, systems.store(), hasPassword);
    var report =
        new NodeReport(
            systems,
            addCache(routes, systems.cache(), hasPassword),
            addEvents(routes, systems.events(), hasPassword));
    Collector.LocalNode local = (out, cursor) -> writeNode(out, cursor, report, load);
    int position = List.copyOf(dashboardConfig.nodes().keySet()).indexOf(config.member().name());
    LocalReports reports = config.inspection().chaosCluster().map(LocalReports::new).orElse(null);
    var collector = new Collector(dialer, nodes, local, reports, collectorBytes);
    routes.put("GET /api/members", request -> nodes.members());
    routes.put(
        "GET /api/node",
        request -> {
          // Another node's dashboard is open, and may send a fault to this node.
          prepareFaults(Math.max(0, position) * FAULT_WORKER_STAGGER_MS);
          var cursor =
              new Collector.Cursor(
                  request.text("run"),
                  request.number("after", 0),
                  request.number("since", Long.MAX_VALUE));
          ReadMeter.reserve(Collector.READER_BYTES);
          local.write(request.stream("application/x-ndjson"), cursor);
          return null;
        });
    routes.put(
        "GET /api/feed",
        request -> {
          prepareFaults(0);
          ReadMeter.reserve(Collector.READER_BYTES);
          collector.feed(request.stream("text/event-stream"), hello(), request.isEncrypted());
          return null;
        });
    routes.put(
        "GET /api/trace",
        request -> {
          ReadMeter.reserve(Collector.READER_BYTES);
          collector.export(request.stream("application/x-ndjson"));
          return null;
        });
    if (config.inspection().chaos()) {
      routes.put("POST /api/links", faults::inject);
      routes.put("POST /api/disk", faults::injectIntoDisks);
      config.inspection().chaosCluster().ifPresent(cluster -> addFaults(routes, cluster));
    }
    return routes;
  }

  private void addFaults(Map<String, Route> routes, Path cluster) {
    String launcher = System.getProperty("trimaran.launcher", "trimaran");
    faultWorker =
        new FaultWorker(Launcher.command(launcher, List.of("fault-worker", cluster.toString())));
    routes.put("POST /api/fault", new FaultRoute(faultWorker));
  }

  private void prepareFaults(long delayMs) {
    if (faultWorker != null) {
      faultWorker.prepare(delayMs);
    }
  }

  private void addKeys(Map<String, Route> routes, @Nullable KvServer store, boolean hasPassword) {
    if (store != null) {
      var keys = new KeyRoutes(store.gateway(), hasPassword);
      boolean isOpen = hasPassword || !bypassesCertificates(config.security().clients());
      add(routes, isOpen, new KeyBrowser(keys, store.reader()).routes());
    }
  }

  private @Nullable CacheRoutes addCache(
      Map<String, Route> routes, @Nullable CacheServer cache, boolean hasPassword) {
    if (cache == null) {
      return null;
    }
    var client = new CacheClient(cache, config.cache().config().password());
    var keys = new CacheRoutes(client);
    boolean isInRing = config.cache().ring().isPresent();
    boolean isOpen =
        hasPassword
            || (config.cache().config().password().isEmpty()
                && !bypassesCertificates(config.security().cache()));
    add(routes, isOpen, Map.of("GET /api/ring", keys::ring));
    add(routes, isOpen, new CacheBrowser(client, isInRing).routes());
    return isOpen ? keys : null;
  }

  private @Nullable StreamRoutes addEvents(
      Map<String, Route> routes, @Nullable EventServer events, boolean hasPassword) {
    if (events == null) {
      return null;
    }
    var streams = new StreamRoutes(events.parts());
    boolean isOpen =
        hasPassword
            || (!config.events().authentication()
                && !bypassesCertificates(config.security().events()));
    add(
        routes,
        isOpen,
        Map.of(
            "GET /api/events", streams::read,
            "POST /api/events", streams::append,
            "POST /api/replay", streams::replay));
    add(routes, isOpen, new EventBrowser(streams).routes());
    return isOpen ? streams : null;
  }

  /**
   * Returns whether a system requires a client certificate that the dashboard's port does not
   * require, because that port accepts clear text or trusts other CAs.
   */
  private boolean bypassesCertificates(Optional<TlsConfig> system) {
    HostPort listen = config.inspection().dashboard().orElseThrow().listen();
    return system.filter(TlsConfig::authenticates).isPresent()
        && !system.equals(config.security().clients().filter(own -> own.isEnforcedOn(listen)));
  }

  /**
   * Adds the routes of one system. {@code isOpen} is false if that system requires authentication
   * but the dashboard has no password. The routes then reject all requests, so that the dashboard
   * cannot be used to bypass the authentication.
   */
  private static void add(Map<String, Route> routes, boolean isOpen, Map<String, Route> more) {
    Route closed =
        request -> {
          throw new RejectedRequestException(
              403,
              "this data requires authentication; protect the dashboard with"
                  + " --dashboard-password-file to view it here");
        };
    more.forEach((path, route) -> routes.put(path, isOpen ? route : closed));
  }

  private Map<String, Object> hello() {
    boolean acceptsFaults =
        config.inspection().chaos() && config.inspection().chaosCluster().isPresent();
    return Map.of(
        "kind",
        "hello",
        "node",
        config.member().name(),
        "chaos",
        acceptsFaults,
        "members",
        config.runsRaftGroup());
  }

  /** Writes the trace lines that the caller has not seen yet, followed by one line of metrics. */
  private void writeNode(
      OutputStream out, Collector.Cursor cursor, NodeReport report, LoadHistory load)
      throws IOException {
    long after = cursor.incarnation().equals(incarnation) ? cursor.offset() : 0;
    long next = recorder == null ? 0 : recorder.writeTo(out, after);
    StringJoiner links = new StringJoiner(",");
    faults.activeFaults().forEach((peer, faultName) -> links.add(peer + "=" + faultName));
    Map<String, Object> metrics = new HashMap<>(report.metrics());
    metrics.putAll(Map.of("kind", "figures", "node", config.member().name(), "run", incarnation));
    metrics.putAll(Map.of("next", next, "links", links.toString(), "t", Instruments.micros()));
    metrics.putAll(
        Map.of("linkFaultsMs", faults.remainingMs(), "load", load.after(cursor.second())));
    Request.JSON.writeValue(out, metrics);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
    if (sampler != null) {
      sampler.close();
    }
    if (faultWorker != null) {
      faultWorker.close();
    }
    if (file != null) {
      file.close();
    }
  }
}
