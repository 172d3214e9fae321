package dev.trimaran.raft.client;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds one gRPC channel per server address (endpoint) and selects the endpoint for each attempt of
 * a call. This class is thread-safe.
 */
final class Endpoints implements AutoCloseable {

  private final KvClientConfig config;
  private final List<ManagedChannel> channels;
  private final AtomicInteger cursor = new AtomicInteger();

  Endpoints(KvClientConfig config) {
    this.config = config;
    this.channels = config.endpoints().stream().map(e -> channel(config, e)).toList();
  }

  private static ManagedChannel channel(KvClientConfig config, String address) {
    return NettyChannelBuilder.forTarget("dns:///" + address)
        .usePlaintext()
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
      case STICKY -> Math.floorMod(cursor.get(), channels.size());
      case ROUND_ROBIN -> Math.floorMod(cursor.getAndIncrement(), channels.size());
    };
  }

  /**
   * Returns the index of the endpoint to try next, given the index of an endpoint that has just
   * failed. With the {@code STICKY} policy, new calls also switch to the returned endpoint.
   */
  int nextAfter(int failed) {
    int next = (failed + 1) % channels.size();
    if (config.choice() == KvClientConfig.Choice.STICKY) {
      cursor.compareAndSet(failed, next);
    }
    return next;
  }

  /**
   * Returns the channel of an endpoint. If the channel is waiting before its next connection
   * attempt, this method cancels the wait.
   */
  ManagedChannel channel(int index) {
    ManagedChannel channel = channels.get(index);
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    return channel;
  }

  String address(int index) {
    return config.endpoints().get(index);
  }

  @Override
  public void close() {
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
