package dev.trimaran.server.node;

import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.HttpLimits;
import dev.trimaran.server.http.HttpPort;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.SharedPort;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The TCP ports that clients and health probes connect to. */
final class Ports implements AutoCloseable {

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

  private final ClientLoops loops;
  private final SharedPort shared;
  private final OpenStreams streams;
  private final Server grpc;
  private final @Nullable HttpPort metrics;

  private Ports(
      ClientLoops loops,
      SharedPort shared,
      OpenStreams streams,
      Server grpc,
      @Nullable HttpPort metrics) {
    this.loops = loops;
    this.shared = shared;
    this.streams = streams;
    this.grpc = grpc;
    this.metrics = metrics;
  }

  /**
   * The options for a set of TCP ports.
   *
   * @param flag the flag that sets the addresses, for error messages
   * @param listen one or more addresses to listen on
   * @param metrics an additional address that serves only HTTP
   * @param tls the certificate and key; if empty, connections are unencrypted
   * @param blocking whether calls may block, in which case each runs on a virtual thread
   * @param maxMessageBytes the maximum size of a request
   * @param maxCalls the maximum number of concurrent calls on one connection
   * @param tracers observes every call
   * @param keepAliveTime the idle time after which a client gets a keepalive ping
   */
  record PortOptions(
      String flag,
      List<HostPort> listen,
      Optional<HostPort> metrics,
      Optional<ServerConfig.Tls> tls,
      boolean blocking,
      int maxMessageBytes,
      int maxCalls,
      Optional<ServerStreamTracer.Factory> tracers,
      Duration keepAliveTime) {

    /** Creates options with etcd's keepalive interval of two hours. */
    PortOptions(
        String flag,
        List<HostPort> listen,
        Optional<HostPort> metrics,
        Optional<ServerConfig.Tls> tls,
        boolean blocking,
        int maxMessageBytes,
        int maxCalls,
        Optional<ServerStreamTracer.Factory> tracers) {
      this(
          flag,
          listen,
          metrics,
          tls,
          blocking,
          maxMessageBytes,
          maxCalls,
          tracers,
          Duration.ofHours(2));
    }
  }

  /**
   * Binds the addresses and starts serving.
   *
   * @param loops the event loops, which are closed together with the ports, or immediately if
   *     binding fails
   */
  static Ports open(
      ClientLoops loops,
      PortOptions options,
      List<ServerServiceDefinition> services,
      HttpRoutes routes)
      throws IOException {
    try {
      return listen(loops, options, services, routes);
    } catch (IOException e) {
      loops.close();
      throw e;
    }
  }

  private static Ports listen(
      ClientLoops loops,
      PortOptions options,
      List<ServerServiceDefinition> services,
      HttpRoutes routes)
      throws IOException {
    HttpLimits limits =
        routes.posts() == HttpPostHandler.NONE
            ? HttpLimits.DEFAULT
            // Allow larger bodies for JSON requests, because base64 makes data a third larger.
            : HttpLimits.DEFAULT.withMaxBodyBytes(2 * options.maxMessageBytes());
    SharedPort shared = new SharedPort(routes, limits);
    ServerCredentials credentials = credentials(options, shared);
    OpenStreams streams = new OpenStreams();
    Server grpc;
    try {
      NettyServerBuilder builder =
          NettyServerBuilder.forAddress(options.listen().getFirst().resolve(), credentials)
              .bossEventLoopGroup(loops.group())
              .workerEventLoopGroup(loops.group())
              .channelType(loops.type())
              .handshakeTimeout(HANDSHAKE_TIMEOUT_DAYS, TimeUnit.DAYS)
              .keepAliveTime(options.keepAliveTime().toMillis(), TimeUnit.MILLISECONDS)
              .permitKeepAliveTime(MIN_PING_INTERVAL_SECONDS, TimeUnit.SECONDS)
              .permitKeepAliveWithoutCalls(true)
              .maxInboundMessageSize(options.maxMessageBytes())
              .maxConcurrentCallsPerConnection(options.maxCalls())
              .addServices(
                  services.stream().map(s -> ServerInterceptors.intercept(s, streams)).toList());
      loops.keepAlive().forEach(builder::withChildOption);
      options.tracers().ifPresent(builder::addStreamTracerFactory);
      if (options.blocking()) {
        builder.executor(Executors.newVirtualThreadPerTaskExecutor());
      } else {
        builder.directExecutor();
      }
      options.listen().stream().skip(1).forEach(a -> builder.addListenAddress(a.resolve()));
      grpc = builder.build();
      options.listen().forEach(StartupProbes::release);
      grpc.start();
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for clients on %s: %s; is another server running there? %s"
              .formatted(
                  options.listen(), reason(e), "Choose another address with " + options.flag()),
          e);
    }
    try {
      HostPort address = options.metrics().orElse(null);
      HttpPort metrics =
          address == null
              ? null
              : openMetrics(loops.group(), loops.type(), address, routes.unguarded());
      return new Ports(loops, shared, streams, grpc, metrics);
    } catch (IOException e) {
      grpc.shutdownNow();
      throw e;
    }
  }

  /** Listens on the address for metrics and health probes. */
  static HttpPort openMetrics(
      EventLoopGroup loops,
      Class<? extends ServerChannel> type,
      HostPort address,
      HttpRoutes routes)
      throws IOException {
    StartupProbes.release(address);
    try {
      return HttpPort.open(loops, type, address.resolve(), routes);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for metrics on %s: %s; is another server running there? %s"
              .formatted(address, reason(e), "Choose another address with --listen-metrics"),
          e);
    }
  }

  private static ServerCredentials credentials(PortOptions options, SharedPort shared)
      throws IOException {
    ServerConfig.Tls tls = options.tls().orElse(null);
    return tls == null ? shared.plaintext() : shared.tls(tls.certificate(), tls.key());
  }

  private static String reason(IOException e) {
    return String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
  }

  List<Integer> clientPorts() {
    return grpc.getListenSockets().stream()
        .map(address -> ((InetSocketAddress) address).getPort())
        .toList();
  }

  /** Stops accepting new calls, and closes the open streams. */
  void drain() {
    grpc.shutdown();
    streams.end();
  }

  @Override
  public void close() {
    shared.close();
    grpc.shutdownNow();
    if (metrics != null) {
      metrics.close();
    }
    loops.close();
  }
}
