package dev.trimaran.server.port;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.admission.Http2Admission;
import dev.trimaran.server.admission.RequestType;
import dev.trimaran.server.admission.StreamLimit;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.HttpLimits;
import dev.trimaran.server.http.HttpPort;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.http.SharedPort;
import dev.trimaran.server.metrics.LoopDelays;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The TCP ports that clients and health probes connect to. */
public final class Ports implements AutoCloseable {

  /**
   * The shortest interval at which clients may send keepalive pings, in seconds. gRPC's default
   * minimum is much longer, and clients that ping more often than the minimum are disconnected.
   */
  private static final long MIN_PING_INTERVAL_SECONDS = 5;

  /**
   * The timeout for gRPC's handshake, chosen so that it never expires in practice. HTTP/1.1
   * connections on the same port never complete that handshake, so a shorter timeout would close
   * them. They have their own timeouts in {@link HttpLimits}.
   */
  private static final long HANDSHAKE_TIMEOUT_DAYS = 365;

  /** How long a graceful stop waits for accepted calls. It exceeds the default request timeouts. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long an idle connection stays open for calls that its client sent before it saw the GOAWAY.
   * Most clients confirm the GOAWAY, which ends the wait at once, but idle ones may not.
   */
  private static final Duration GOAWAY_GRACE = Duration.ofMillis(250);

  /**
   * How long a stop waits for clients that neither finish their requests nor read their replies.
   */
  private static final Duration STALL_GRACE = Duration.ofSeconds(2);

  /** The heap of a virtual thread that waits, and of the call that it refers to. */
  private static final int TASK_BYTES = 4 << 10;

  private static final long POLL_MS = 10;

  private final ClientLoops loops;
  private final SharedPort shared;
  private final Admission admission;
  private final OpenStreams streams;

  /** One gRPC server for each address, because the addresses can differ in their TLS. */
  private final List<Server> servers;

  private final @Nullable HttpPort metrics;
  private long drainedNanos;

  private Ports(
      ClientLoops loops,
      SharedPort shared,
      OpenStreams streams,
      List<Server> servers,
      @Nullable HttpPort metrics) {
    this.loops = loops;
    this.shared = shared;
    this.admission = shared.admission();
    this.streams = streams;
    this.servers = servers;
    this.metrics = metrics;
  }

  /** An address to listen on, and its TLS. */
  public record Address(HostPort hostPort, PortTls tls) {

    /** Returns the addresses of {@code client.listen}. */
    public static List<Address> ofClients(ServerConfig config, ServerTls tls) {
      return config.client().listen().stream()
          .map(each -> new Address(each, new PortTls(tls.client(each))))
          .toList();
    }

    /** Returns the address of {@code metrics.listen}, if there is one. */
    public static Optional<Address> ofMetrics(ServerConfig config, ServerTls tls) {
      return config
          .client()
          .metricsListen()
          .map(each -> new Address(each, new PortTls(tls.metrics(each))));
    }
  }

  /**
   * The options for a set of TCP ports.
   *
   * @param flag the flag that sets the addresses, for error messages
   * @param listen one or more addresses to listen on
   * @param metrics an additional address that serves only HTTP
   * @param blocking whether calls may block, in which case each runs on a virtual thread
   * @param maxMessageBytes the maximum size of a request
   * @param maxCalls the maximum number of concurrent calls on one connection
   * @param tracers observes every call
   * @param keepAliveTime the idle time after which a client gets a keepalive ping
   * @param frames creates the handler of a connection that asks for plain frames
   */
  public record PortOptions(
      MemoryAccount memory,
      String flag,
      List<Address> listen,
      Optional<Address> metrics,
      boolean blocking,
      int maxMessageBytes,
      int maxCalls,
      Optional<ServerStreamTracer.Factory> tracers,
      Duration keepAliveTime,
      Optional<Supplier<ChannelHandler>> frames) {

    /** Creates options with etcd's keepalive interval of two hours. */
    public PortOptions(
        MemoryAccount memory,
        String flag,
        List<Address> listen,
        Optional<Address> metrics,
        boolean blocking,
        int maxMessageBytes,
        int maxCalls,
        Optional<ServerStreamTracer.Factory> tracers) {
      this(
          memory,
          flag,
          listen,
          metrics,
          blocking,
          maxMessageBytes,
          maxCalls,
          tracers,
          Duration.ofHours(2),
          Optional.empty());
    }

    public PortOptions withFrames(Supplier<ChannelHandler> handlers) {
      return new PortOptions(
          memory,
          flag,
          listen,
          metrics,
          blocking,
          maxMessageBytes,
          maxCalls,
          tracers,
          keepAliveTime,
          Optional.of(handlers));
    }
  }

  /**
   * Binds the addresses and starts serving.
   *
   * @param loops the event loops, which are closed together with the ports, or immediately if
   *     binding fails
   */
  public static Ports open(
      ClientLoops loops,
      PortOptions options,
      List<ServerServiceDefinition> services,
      HttpRoutes routes)
      throws IOException {
    return open(loops, options, services, routes, routes.unguarded());
  }

  /** Binds the addresses, with separate routes for {@link PortOptions#metrics}. */
  public static Ports open(
      ClientLoops loops,
      PortOptions options,
      List<ServerServiceDefinition> services,
      HttpRoutes routes,
      HttpRoutes metricsRoutes)
      throws IOException {
    try {
      return listen(loops, options, services, routes, metricsRoutes);
    } catch (IOException e) {
      loops.close();
      throw e;
    }
  }

  private static Ports listen(
      ClientLoops loops,
      PortOptions options,
      List<ServerServiceDefinition> services,
      HttpRoutes routes,
      HttpRoutes metricsRoutes)
      throws IOException {
    HttpLimits limits =
        routes.posts() == HttpPostHandler.NONE
            ? HttpLimits.DEFAULT
            // Allow larger bodies for JSON requests, because base64 makes data a third larger.
            : HttpLimits.DEFAULT.withMaxBodyBytes(2 * options.maxMessageBytes());
    SharedPort shared =
        new SharedPort(
            routes,
            limits,
            options.frames(),
            new Admission(options.memory(), Integer.MAX_VALUE, options.maxCalls()),
            RequestType.of(services, options.maxMessageBytes()));
    OpenStreams streams = new OpenStreams();
    List<ServerServiceDefinition> intercepted =
        services.stream().map(each -> ServerInterceptors.intercept(each, streams)).toList();
    List<Server> servers = new ArrayList<>();
    try {
      for (Address address : options.listen()) {
        NettyServerBuilder builder =
            NettyServerBuilder.forAddress(
                address.hostPort().resolve(), shared.credentials(address.tls()));
        configure(builder, loops, options);
        servers.add(start(builder.addServices(intercepted).build(), address, options.flag()));
      }
      Address address = options.metrics().orElse(null);
      HttpPort metrics =
          address == null ? null : openMetrics(address, metricsRoutes, options.memory());
      return new Ports(loops, shared, streams, servers, metrics);
    } catch (IOException e) {
      servers.forEach(Server::shutdownNow);
      throw e;
    }
  }

  private static void configure(
      NettyServerBuilder builder, ClientLoops loops, PortOptions options) {
    builder
        .bossEventLoopGroup(loops.acceptor())
        .workerEventLoopGroup(loops.group())
        .channelFactory(AcceptBackpressure.listeners(loops.type()))
        .handshakeTimeout(HANDSHAKE_TIMEOUT_DAYS, TimeUnit.DAYS)
        .keepAliveTime(options.keepAliveTime().toMillis(), TimeUnit.MILLISECONDS)
        .permitKeepAliveTime(MIN_PING_INTERVAL_SECONDS, TimeUnit.SECONDS)
        .permitKeepAliveWithoutCalls(true)
        .flowControlWindow(Http2Admission.STREAM_WINDOW_BYTES)
        .maxInboundMessageSize(options.maxMessageBytes())
        .maxConcurrentCallsPerConnection(
            StreamLimit.initial(options.memory().plan(), options.maxCalls()));
    loops.keepAlive().forEach(builder::withChildOption);
    loops.unsentLimit().forEach(builder::withChildOption);
    options.tracers().ifPresent(builder::addStreamTracerFactory);
    if (options.blocking()) {
      builder.executor(virtualThreads(options.memory().pool(Purpose.REQUESTS)));
    } else {
      builder.directExecutor();
    }
  }

  /** A task can outlast its canceled call, so it is counted too, which holds back new calls. */
  private static Executor virtualThreads(MemoryPool pool) {
    return task -> {
      pool.add(TASK_BYTES);
      Thread.startVirtualThread(() -> {
        try {
          task.run();
        } finally {
          pool.release(TASK_BYTES);
        }
      });
    };
  }

  private static Server start(Server server, Address address, String flag) throws IOException {
    StartupProbes.release(address.hostPort());
    try {
      return server.start();
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for clients on %s: %s; is another server running there? %s"
              .formatted(address.hostPort(), reason(e), "Choose another address with " + flag),
          e);
    }
  }

  /** Listens on the address for metrics and health probes. */
  public static HttpPort openMetrics(Address metrics, HttpRoutes routes, MemoryAccount memory)
      throws IOException {
    HostPort address = metrics.hostPort();
    StartupProbes.release(address);
    try {
      return HttpPort.open(address.resolve(), metrics.tls(), routes, new Admission(memory));
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for metrics on %s: %s; is another server running there? %s"
              .formatted(address, reason(e), "Choose another address with --listen-metrics"),
          e);
    }
  }

  private static String reason(IOException e) {
    return String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
  }

  /** Reports the delays of the event loops that serve the clients. */
  public void watchLoops(LoopDelays delays, ServerConfig.Role role) {
    loops.group().forEach(loop -> delays.watchSockets(role, loop));
  }

  public List<Integer> clientPorts() {
    return servers.stream()
        .flatMap(server -> server.getListenSockets().stream())
        .map(address -> ((InetSocketAddress) address).getPort())
        .toList();
  }

  /** Stops accepting new calls, and closes each stream once it owes no reply. */
  public void drain() {
    if (!servers.getFirst().isShutdown()) {
      drainedNanos = System.nanoTime();
      servers.forEach(Server::shutdown);
      streams.drain();
    }
  }

  /**
   * Waits after {@link #drain} until the accepted calls have finished, for at most {@link
   * #DRAIN_TIMEOUT}. Then closes the remaining streams.
   *
   * @param others the calls that bypass gRPC
   * @param stopped the end of the node behind the port, after which no call can succeed
   */
  public void awaitCalls(List<OpenStreams> others, Future<?> stopped) {
    long traffic = admission.traffic();
    long progressNanos = System.nanoTime();
    try {
      while (!stopped.isDone()) {
        long trafficBefore = traffic;
        traffic = admission.traffic();
        if (traffic != trafficBefore
            || streams.isWorking()
            || others.stream().anyMatch(OpenStreams::isWorking)) {
          progressNanos = System.nanoTime();
        }
        boolean isDone = others.stream().allMatch(OpenStreams::isIdle);
        Duration waited = Duration.ofNanos(System.nanoTime() - drainedNanos);
        if ((isDone && servers.stream().allMatch(Server::isTerminated))
            || System.nanoTime() - progressNanos >= STALL_GRACE.toNanos()
            || waited.compareTo(isDone && streams.isIdle() ? GOAWAY_GRACE : DRAIN_TIMEOUT) >= 0) {
          break;
        }
        Thread.sleep(POLL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    streams.end();
  }

  @Override
  public void close() {
    shared.close();
    servers.forEach(Server::shutdownNow);
    if (metrics != null) {
      metrics.close();
    }
    loops.close();
  }
}
