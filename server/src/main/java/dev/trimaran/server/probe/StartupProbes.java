package dev.trimaran.server.probe;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.http.BlockingExchange;
import dev.trimaran.server.http.HttpLimits;
import dev.trimaran.server.http.HttpPort;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Answers health probes while a node's roles load their data or the node waits to be added to a
 * cluster, which can take minutes. Without a response, an orchestrator would keep restarting the
 * node before loading could finish.
 *
 * <p>This class temporarily listens on every address that will later serve {@code /livez}, and
 * reports "alive, but not ready". When a role is ready to bind an address, it first calls {@link
 * #release}.
 */
public final class StartupProbes implements AutoCloseable {

  /** The maximum number of connections to each address. Further connections are closed. */
  public static final int MAX_CONNECTIONS = 128;

  private static final HttpLimits LIMITS = HttpLimits.DEFAULT.withIdle(Duration.ofSeconds(10));

  private interface Replies {
    /** Returns the reply to a request, or null to close the connection without a reply. */
    @Nullable HttpReply to(BlockingExchange request);
  }

  private static final String STARTING = "this node is starting and is still loading its data";

  /**
   * The response to JSON API calls during startup. etcd clients treat this error as proof that
   * nothing was executed, and retry on another node.
   */
  private static final String NO_LEADER =
      "{\"error\":\"etcdserver: no leader\",\"message\":\"etcdserver: no leader\",\"code\":14}";

  /**
   * The open startup ports, keyed by address. The map can be static because an address can be bound
   * only once.
   */
  private static final Map<HostPort, HttpPort> OPEN_PORTS = new ConcurrentHashMap<>();

  /** The reason why this process is not ready. */
  private static volatile String status = STARTING;

  private final Map<HostPort, HttpPort> openedPorts = new HashMap<>();

  /** The node's account does not exist yet, and nearly all of the heap is for the data. */
  private final MemoryAccount memory = new MemoryAccount(MemoryPlan.of(32 << 20, Set.of()));

  private StartupProbes() {}

  /** Starts answering probes on the addresses of this node's roles. */
  public static StartupProbes open(ServerConfig config, ServerTls tls) {
    var probes = new StartupProbes();
    probes.listenOnAll(config, tls);
    return probes;
  }

  private void listenOnAll(ServerConfig config, ServerTls tls) {
    boolean hasKv = config.roles().contains(Role.KV);
    boolean hasEvents = config.roles().contains(Role.EVENTS);
    Replies onMetrics = hasEvents && !hasKv ? StartupProbes::asEventStore : StartupProbes::asEtcd;
    config.client().metricsListen().ifPresent(each -> listenOn(each, tls.metrics(each), onMetrics));
    if (hasKv) {
      config
          .client()
          .listen()
          .forEach(each -> listenOn(each, tls.client(each), StartupProbes::asEtcd));
    }
    if (hasEvents) {
      listenOn(config.events().listen(), tls.events(), StartupProbes::asEventStore);
    }
    config
        .inspection()
        .dashboard()
        .ifPresent(each -> listenOn(each.listen(), tls.dashboard(), StartupProbes::asDashboard));
  }

  /**
   * Makes failing probes explain what this node is waiting for.
   *
   * @param reason the explanation, or an empty string if the wait is over
   */
  public static void reportWait(String reason) {
    status = reason.isEmpty() ? STARTING : "this node is starting: " + reason;
  }

  private void listenOn(HostPort address, Optional<ListenerTls> tls, Replies replies) {
    if (address.port() == 0) {
      return; // Port 0 stands for a free port that is chosen later, so probes cannot target it.
    }
    try {
      HttpPort port =
          HttpPort.openBlocking(
              address.resolve(),
              new PortTls(tls),
              LIMITS,
              new Admission(memory, MAX_CONNECTIONS),
              exchange -> respond(exchange, replies));
      openedPorts.put(address, port);
      OPEN_PORTS.put(address, port);
    } catch (IOException e) {
      // Ignored. The role will fail for the same reason, and its error message names the setting to
      // change.
    }
  }

  /**
   * Answers one request and closes the connection, so that the client cannot keep the connection in
   * a pool.
   *
   * <p>The preface of HTTP/2, whose method is {@code PRI}, gets no reply. A gRPC client therefore
   * never considers this node connected, and sends its calls to the other nodes.
   */
  private static void respond(BlockingExchange exchange, Replies replies) throws IOException {
    HttpReply reply = exchange.method().equals("PRI") ? null : replies.to(exchange);
    if (reply != null) {
      exchange.disableKeepAlive();
      exchange.respond(reply.status(), reply.contentType(), reply.body());
    }
  }

  private static HttpReply asEtcd(BlockingExchange request) {
    String path = request.path();
    if (path.equals("/livez") || path.startsWith("/livez/")) {
      return HttpReply.text(200, "ok\n");
    }
    if (path.equals("/health")) {
      return Health.unhealthy("STARTING");
    }
    return request.method().equals("POST")
        ? HttpReply.json(503, NO_LEADER)
        : HttpReply.text(503, status + "\n");
  }

  /**
   * Answers a probe for the event store. Unlike {@code /livez}, {@code /health/live} fails during
   * startup, because KurrentDB's clients connect as soon as that probe succeeds.
   */
  private static HttpReply asEventStore(BlockingExchange request) {

    return request.path().equals("/livez")
        ? EventProbes.success(request.query())
        : HttpReply.text(503, status + "\n");
  }

  /**
   * Answers a dashboard request. A GET request receives status 503, which makes other dashboards
   * show this node as starting. Fault injection requests get no response, so {@code trimaran fault}
   * treats the node as not running.
   */
  private static @Nullable HttpReply asDashboard(BlockingExchange request) {
    return request.method().equals("GET") ? HttpReply.text(503, status + "\n") : null;
  }

  /**
   * Stops answering probes on an address, and frees the address. Does nothing if the address is not
   * in use for probes. Call this method immediately before binding the address.
   */
  public static void release(HostPort address) {
    HttpPort port = OPEN_PORTS.remove(address);
    if (port != null) {
      port.drain();
    }
  }

  /** Frees the addresses that no role has taken over. */
  @Override
  public void close() {
    openedPorts.forEach((address, port) -> {
      if (OPEN_PORTS.remove(address, port)) {
        port.drain();
      }
    });
  }
}
