package dev.trimaran.server.tls;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.SecurityConfig;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.config.TlsConfig;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * The loaded certificates of one server. Every listener and dialer gets its TLS from here, and an
 * empty result means clear text.
 */
public final class ServerTls {

  /** The subdirectory of the data directory that holds self-signed certificates. */
  public static final String DIRECTORY = "tls";

  /** The kinds of ports. */
  public enum Port {
    CLIENT,
    METRICS,
    DASHBOARD,
    EVENTS,
    CACHE,
    /** The peer port and the cache's bus. */
    PEER;

    /** Returns the name of this kind in metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final List<CertificateSet> sets = new ArrayList<>();
  private final Map<Port, ListenerTls> ports = new EnumMap<>(Port.class);
  private final Map<Port, AtomicInteger> clearConnections = new EnumMap<>(Port.class);
  private final List<String> warnings;
  private final Optional<HostPort> dashboardAddress;
  private Optional<Tls> dashboardDialer = Optional.empty();

  private ServerTls(ServerConfig config) {
    warnings = new ArrayList<>(config.security().warnings());
    dashboardAddress = config.inspection().dashboard().map(ServerConfig.Dashboard::listen);
    for (Port port : Port.values()) {
      clearConnections.put(port, new AtomicInteger());
    }
  }

  /**
   * Loads and checks a server's files. All parts of a server must share the result, so that a
   * reload reaches all of them.
   *
   * @throws IOException if a file is unusable, or if connections would be certain to fail with it.
   *     The message names the file and the cause.
   */
  public static ServerTls load(ServerConfig config) throws IOException {
    ServerTls tls = new ServerTls(config);
    tls.loadSets(config);
    return tls;
  }

  private void loadSets(ServerConfig config) throws IOException {
    SecurityConfig security = config.security();
    boolean hasCache = config.roles().contains(Role.CACHE) && security.cache().isPresent();
    boolean hasEvents = config.roles().contains(Role.EVENTS) && security.events().isPresent();
    if (security.clients().isEmpty() && security.peers().isEmpty() && !hasCache && !hasEvents) {
      return;
    }
    var loader = new CertificateLoader(config, warnings);
    CertificateSet peers = null;
    if (security.peers().isPresent()) {
      peers = add(loader.peers(security.peers().get()), security.peers().get(), Port.PEER);
    }
    if (security.clients().isPresent()) {
      TlsConfig settings = security.clients().get();
      CertificateSet clients =
          add(loader.clients(settings), settings, Port.CLIENT, Port.METRICS, Port.DASHBOARD);
      if (peers != null) {
        loader.warnIfClientsCanBePeers(clients, settings, peers);
      }
      if (dashboardAddress.isPresent()) {
        CertificateSet dialer = loader.dashboardDialer(settings, clients.selfSignedFiles());
        dashboardDialer = Optional.of(add(dialer, settings).tls());
      }
      if (hasCache && security.cache().equals(security.clients())) {
        add(clients, settings, Port.CACHE);
      }
      if (hasEvents && security.events().equals(security.clients())) {
        add(clients, settings, Port.EVENTS);
      }
    }
    if (hasCache && !ports.containsKey(Port.CACHE)) {
      TlsConfig own = security.cache().orElseThrow();
      CertificateSet cache = add(loader.role("cache", own), own, Port.CACHE);
      if (peers != null) {
        loader.warnIfClientsCanBePeers(cache, own, peers);
      }
    }
    if (hasEvents && !ports.containsKey(Port.EVENTS)) {
      TlsConfig own = security.events().orElseThrow();
      add(loader.role("events", own), own, Port.EVENTS);
    }
  }

  private CertificateSet add(CertificateSet set, TlsConfig settings, Port... users) {
    if (!sets.contains(set)) {
      sets.add(set);
    }
    ClientAuth clientAuth = ClientAuth.valueOf(settings.clientAuth().name());
    for (Port port : users) {
      ports.put(
          port,
          new ListenerTls(set.tls(), clientAuth, settings.isOptional(), clearConnections(port)));
    }
    return set;
  }

  /** Returns the TLS of one of the addresses in {@code client.listen}. */
  public Optional<ListenerTls> client(HostPort listen) {
    return at(Port.CLIENT, listen);
  }

  /** Returns the TLS of {@code metrics.listen}. */
  public Optional<ListenerTls> metrics(HostPort listen) {
    return at(Port.METRICS, listen);
  }

  /** Returns the TLS of {@code dashboard.listen}. */
  public Optional<ListenerTls> dashboard() {
    return dashboardAddress.flatMap(listen -> at(Port.DASHBOARD, listen));
  }

  /** Returns the TLS of the event store's port. */
  public Optional<ListenerTls> events() {
    return Optional.ofNullable(ports.get(Port.EVENTS));
  }

  /** Returns the TLS of all of the cache's ports for clients. */
  public Optional<ListenerTls> cache() {
    return Optional.ofNullable(ports.get(Port.CACHE));
  }

  /** Returns the TLS for accepting and dialing other nodes, on the peer port and on the bus. */
  public Optional<Tls> peers() {
    return Optional.ofNullable(ports.get(Port.PEER)).map(ListenerTls::tls);
  }

  /** Returns the TLS with which the dashboard connects to the dashboards of other nodes. */
  public Optional<Tls> dashboardDialer() {
    return dashboardDialer;
  }

  private Optional<ListenerTls> at(Port port, HostPort listen) {
    Optional<ListenerTls> tls = Optional.ofNullable(ports.get(port));
    return switch (listen.scheme()) {
      case NONE, HTTPS -> tls;
      case HTTP -> Optional.empty();
      case BOTH ->
          tls.map(each ->
              new ListenerTls(each.tls(), each.clientAuth(), true, each.clearConnections()));
    };
  }

  /** Returns the number of open clear-text connections on the TLS ports of one kind. */
  public AtomicInteger clearConnections(Port port) {
    return Objects.requireNonNull(clearConnections.get(port));
  }

  /** Returns the problems that did not prevent the start, one line each. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Describes the expired certificates that make new connections to a port fail, or returns an
   * empty string. Open connections hide such a failure until the other side restarts.
   */
  public String expiryProblem(Instant now) {
    return sets.stream()
        .filter(set -> !dashboardDialer.equals(Optional.of(set.tls())))
        .flatMap(set -> set.expiryProblem(now).stream())
        .collect(Collectors.joining("; "));
  }

  /**
   * Starts a daemon thread that reloads changed files, until the returned executor is shut down.
   */
  public ScheduledExecutorService startReloading() {
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("trimaran-tls-reload").factory());
    if (!sets.isEmpty()) {
      var _ =
          timer.scheduleWithFixedDelay(
              () -> reload(Instant.now()),
              0,
              Tls.RELOAD_INTERVAL.toMillis(),
              TimeUnit.MILLISECONDS);
    }
    return timer;
  }

  /** Reloads the files that have changed. */
  public synchronized void reload(Instant now) {
    for (CertificateSet set : sets) {
      try {
        set.reload(now);
      } catch (RuntimeException e) {
        // An exception would cancel the timer, and no later revocation would take effect.
        LoggerFactory.getLogger("trimaran").error("cannot reload the {} TLS files", set.name(), e);
      }
    }
  }

  /** Returns the current TLS metrics. A server without TLS has none. */
  public MetricSnapshots metrics() {
    return new TlsMetrics(sets, ports).collect();
  }
}
