package dev.trimaran.events.toolkit.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.tls.Tls;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds a gRPC channel to each cluster node and tracks which node currently receives calls. This
 * class is thread-safe.
 */
final class NodeChannels implements AutoCloseable {

  /** The keepalive ping interval for connections that are in use. */
  private static final long PING_SECONDS = 10;

  private final List<ManagedChannel> channels;
  private final List<Channel> interceptedChannels;
  private final Optional<Tls> tls;
  private final AtomicInteger currentIndex = new AtomicInteger();
  private volatile boolean closed;

  private NodeChannels(List<ManagedChannel> channels, Metadata headers, Optional<Tls> tls) {
    this.tls = tls;
    this.channels = List.copyOf(channels);
    this.interceptedChannels =
        channels.stream()
            .map(channel ->
                ClientInterceptors.intercept(
                    channel, MetadataUtils.newAttachHeadersInterceptor(headers)))
            .toList();
  }

  /** Wraps existing channels. Closing the returned object closes them. */
  static NodeChannels over(List<ManagedChannel> channels) {
    return new NodeChannels(channels, new Metadata(), Optional.empty());
  }

  /** Creates channels that connect on the first call. */
  static NodeChannels of(RemoteConfig config) {
    Metadata headers = new Metadata();
    config
        .login()
        .ifPresent(login -> {
          byte[] credentials = (login.user() + ":" + login.password()).getBytes(UTF_8);
          headers.put(
              Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
              "Basic " + Base64.getEncoder().encodeToString(credentials));
        });
    return new NodeChannels(
        config.nodes().stream().map(node -> channel(config, node)).toList(),
        headers,
        Handshakes.origin(config.transport()));
  }

  private static ManagedChannel channel(RemoteConfig config, String node) {
    return Grpc.newChannelBuilder("dns:///" + node, config.transport())
        .disableRetry()
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  int size() {
    return channels.size();
  }

  /** Returns the index of the node that currently receives calls. */
  int current() {
    return currentIndex.get();
  }

  /** Directs calls to the next node after a failure, unless another call has already done so. */
  void markFailed(int node) {
    currentIndex.compareAndSet(node, (node + 1) % channels.size());
  }

  /**
   * Returns the channel to a node. If the channel is waiting to reconnect after a failure, the wait
   * is canceled.
   */
  Channel channel(int node) {
    // A resumed TLS session consults neither keys nor trust, so it would not notice changed files.
    tls.ifPresent(Tls::reloadIfDue);
    ManagedChannel channel = channels.get(node);
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    return interceptedChannels.get(node);
  }

  /** Returns the cause of a rejected TLS handshake, or empty if the failure is of another kind. */
  Optional<String> rejectedHandshake(Throwable failure) {
    return tls.flatMap(used -> Handshakes.rejection(used, failure));
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    channels.forEach(ManagedChannel::shutdownNow);
    for (ManagedChannel channel : channels) {
      try {
        channel.awaitTermination(1, TimeUnit.SECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
