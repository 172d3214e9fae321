package dev.trimaran.events.toolkit.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.net.DnsChannels;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.FailoverClient;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The gRPC channels to the nodes of a cluster, and the client that fails over between them. */
final class NodeChannels implements AutoCloseable {

  /** The keepalive ping interval for connections that are in use. */
  private static final long PING_SECONDS = 10;

  private final List<ManagedChannel> channels;
  private final FailoverClient client;
  private final Optional<Tls> tls;

  private NodeChannels(List<ManagedChannel> channels, Metadata headers, Optional<Tls> tls) {
    this.tls = tls;
    this.channels = List.copyOf(channels);
    // A channel that the application created has no known address, so indexes serve as names.
    List<String> names = IntStream.range(0, channels.size()).mapToObj(Integer::toString).toList();
    this.client =
        new FailoverClient(() -> names, name -> this.channels.get(Integer.parseInt(name)), headers);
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
        config.nodes().stream()
            .<ManagedChannel>map(node -> new MonitoredChannel(() -> channel(config, node), config))
            .toList(),
        headers,
        config.tls());
  }

  private static ManagedChannel channel(RemoteConfig config, String node) {
    ManagedChannelBuilder<?> builder = DnsChannels.builder(node, config.transport());
    return builder
        .disableRetry()
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  List<String> endpoints() {
    return channels.stream().map(Channel::authority).toList();
  }

  /** Returns the number of the latest reset of this store by a test cluster, or 0. */
  long resetNumber() {
    return EventStoreResets.latest(this::endpoints).number();
  }

  int size() {
    return channels.size();
  }

  <T> CallOutcome<T> call(RetryPolicy policy, Function<Channel, T> work) {
    // A resumed TLS session consults neither keys nor trust, so it would not notice changed files.
    tls.ifPresent(Tls::reloadIfDue);
    return client.call(policy, work);
  }

  /** Returns the cause of a rejected TLS handshake, or empty if the failure is of another kind. */
  Optional<String> rejectedHandshake(Throwable failure) {
    return tls.flatMap(used -> Handshakes.rejection(used, failure));
  }

  @Override
  public void close() {
    client.close();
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
