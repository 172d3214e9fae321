package dev.trimaran.raft.client;

import dev.trimaran.base.Checks;
import dev.trimaran.base.retry.NodeSelector;
import dev.trimaran.base.tls.Tls;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds one gRPC channel per server address (endpoint) and selects the endpoint for each attempt of
 * a call. This class is thread-safe.
 */
final class Endpoints implements AutoCloseable {

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** etcd and Trimaran accept a ping every five seconds, and gRPC's minimum is ten. */
  private static final long PING_SECONDS = 10;

  private final KvClientConfig config;
  private final boolean requiresLeader;
  private final Optional<Tls> tls;
  private final ChannelCredentials credentials;

  /** Both lists only grow, so that the index in a running call stays valid. */
  private final List<String> addresses = new CopyOnWriteArrayList<>();

  private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

  private final AtomicInteger cursor = new AtomicInteger();

  /** The indexes of the endpoints that new attempts use. */
  private volatile List<Integer> active = List.of();

  private volatile NodeSelector<Integer> selector = new NodeSelector<>(List::of);
  private volatile boolean isClosed;

  Endpoints(KvClientConfig config, KvSecurity security, boolean requiresLeader) {
    this.config = config;
    this.requiresLeader = requiresLeader;
    this.tls =
        security.tls.isPresent() || config.requiresTls()
            ? Optional.of(load(security))
            : Optional.empty();
    this.credentials =
        tls.map(Endpoints::credentials).orElseGet(InsecureChannelCredentials::create);
    use(config);
  }

  /** Switches to the endpoints of a configuration. */
  synchronized void use(KvClientConfig next) {
    Checks.argument(
        tls.isPresent() || !next.requiresTls(),
        "a client without TLS cannot switch to https:// endpoints");
    if (isClosed) {
      return;
    }
    List<Integer> indexes = new ArrayList<>();
    for (String address : next.addresses()) {
      int index = addresses.indexOf(address);
      if (index < 0 || indexes.contains(index)) {
        index = channels.size();
        channels.add(open(address));
        addresses.add(address);
      }
      indexes.add(index);
    }
    active.stream()
        .filter(index -> !indexes.contains(index))
        .forEach(index -> channels.get(index).enterIdle());
    active = indexes;
    selector = new NodeSelector<>(() -> indexes);
  }

  boolean isClosed() {
    return isClosed;
  }

  /**
   * Returns how long a watch may be silent before it checks its node, or empty if it never does.
   */
  Optional<Duration> probeInterval() {
    return requiresLeader ? Optional.of(config.attemptTimeout()) : Optional.empty();
  }

  private static Tls load(KvSecurity security) {
    try {
      return security.files().load();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private static ChannelCredentials credentials(Tls tls) {
    return TlsChannelCredentials.newBuilder()
        .keyManager(tls.keyManager())
        .trustManager(tls.trustManager())
        .build();
  }

  private ManagedChannel open(String address) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget("dns:///" + address, credentials)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(config.maxMessageBytes());
    if (requiresLeader) {
      Metadata headers = new Metadata();
      headers.put(HAS_LEADER, "true");
      builder
          .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
          .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
          .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS);
    }
    return builder.build();
  }

  int size() {
    return active.size();
  }

  /** Returns the index of the endpoint that a new call should try first. */
  int first() {
    List<Integer> indexes = active;
    return switch (config.choice()) {
      case STICKY -> selector.current().orElseThrow();
      case ROUND_ROBIN -> indexes.get(Math.floorMod(cursor.getAndIncrement(), indexes.size()));
    };
  }

  /**
   * Returns the index of the endpoint to try next, given the index of an endpoint that has just
   * failed. With the {@code STICKY} policy, new calls also switch to the returned endpoint.
   */
  int nextAfter(int failed) {
    return selector.nextAfter(failed);
  }

  /**
   * Returns the channel of an endpoint. If the channel is waiting before its next connection
   * attempt, this method cancels the wait.
   *
   * @param token the token that calls on the channel carry, or {@link Tokens#NONE}
   */
  Channel channel(int index, String token) {
    // A resumed TLS session consults neither keys nor trust, so it would not notice changed files.
    tls.ifPresent(Tls::reloadIfDue);
    ManagedChannel channel = channels.get(index);
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    if (token.isEmpty()) {
      return channel;
    }
    Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /**
   * Converts the status of a failed attempt to an exception, and names the cause of a failed TLS
   * handshake.
   *
   * @param idempotent whether the attempt may be repeated even if it was executed
   */
  KvException failure(int index, Status status, boolean idempotent) {
    Throwable cause = status.getCause();
    if (tls.isEmpty() || cause == null || !GrpcFailures.isRejectedHandshake(cause)) {
      return GrpcFailures.of(status, idempotent);
    }
    String text =
        "the TLS handshake with "
            + addresses.get(index)
            + " failed: "
            + tls.get().explainAsClient(cause).message();
    return GrpcFailures.of(Status.UNAVAILABLE.withDescription(text).withCause(cause), true);
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    channels.forEach(ManagedChannel::shutdownNow);
    for (ManagedChannel channel : channels) {
      try {
        channel.awaitTermination(1, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
