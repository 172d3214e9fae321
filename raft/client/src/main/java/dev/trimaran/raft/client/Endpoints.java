package dev.trimaran.raft.client;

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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Holds one gRPC channel per server address (endpoint) and selects the endpoint for each attempt of
 * a call. This class is thread-safe.
 */
final class Endpoints implements AutoCloseable {

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final KvClientConfig config;
  private final List<String> addresses;
  private final Optional<Tls> tls;
  private final List<ManagedChannel> channels;
  private final NodeSelector<Integer> selector;
  private final AtomicInteger cursor = new AtomicInteger();

  Endpoints(KvClientConfig config, KvSecurity security) {
    this.config = config;
    this.addresses = config.addresses();
    this.tls =
        security.tls.isPresent() || config.requiresTls()
            ? Optional.of(load(security))
            : Optional.empty();
    ChannelCredentials credentials =
        tls.map(Endpoints::credentials).orElseGet(InsecureChannelCredentials::create);
    this.channels = addresses.stream().map(address -> open(config, address, credentials)).toList();
    List<Integer> indexes = IntStream.range(0, channels.size()).boxed().toList();
    this.selector = new NodeSelector<>(() -> indexes);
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

  private static ManagedChannel open(
      KvClientConfig config, String address, ChannelCredentials credentials) {
    return NettyChannelBuilder.forTarget("dns:///" + address, credentials)
        .directExecutor()
        .disableRetry()
        .maxInboundMessageSize(config.maxMessageBytes())
        .build();
  }

  int size() {
    return channels.size();
  }

  /** Returns the index of the endpoint that a new call should try first. */
  int first() {
    return switch (config.choice()) {
      case STICKY -> selector.current().orElseThrow();
      case ROUND_ROBIN -> Math.floorMod(cursor.getAndIncrement(), channels.size());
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
