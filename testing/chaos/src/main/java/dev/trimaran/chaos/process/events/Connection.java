package dev.trimaran.chaos.process.events;

import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.EventProbe;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.FailoverClient;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.client.gossip.MemberInfo;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client connection that behaves like KurrentDB's own clients. It asks the cluster's gossip
 * service which nodes are leader and followers, and connects to a node with the preferred role.
 * After a failure, it repeats this discovery. Any thread may call {@link #disconnect} and {@link
 * #close}.
 */
final class Connection implements AutoCloseable {

  /** The preferred role of the node to connect to. */
  enum Preference {
    LEADER,
    FOLLOWER
  }

  private static final Metadata.Key<String> REQUIRES_LEADER =
      Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER);
  static final long RETRY_MILLIS = 50;
  private static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

  private final Supplier<List<String>> seeds;
  private final Supplier<Connector> connector;
  private final Preference preference;
  private final FailoverClient client;

  /**
   * Creates a connection.
   *
   * @param seeds supplies the current addresses for discovery, as a DNS name does for a real client
   */
  Connection(Supplier<List<String>> seeds, Supplier<Connector> connector, Preference preference) {
    this.connector = connector;
    this.seeds = seeds;
    this.preference = preference;
    var headers = new Metadata();
    headers.put(REQUIRES_LEADER, Boolean.toString(preference == Preference.LEADER));
    client =
        new FailoverClient(this::discover, node -> connector.get().grpc(node).build(), headers);
  }

  /**
   * Runs {@code work} on a node with the preferred role, and repeats it after any gRPC error.
   * Returns empty if this connection is closed or the timeout expires first.
   */
  <T> Optional<T> call(Duration timeout, Function<Channel, T> work) {
    // A longer pause would be measured as a longer outage.
    Duration pause = Duration.ofMillis(RETRY_MILLIS);
    Deadline deadline = Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
    var policy = RetryPolicy.repeating(_ -> true, new ExponentialBackoff(pause, pause), deadline);
    return client.call(policy, work) instanceof CallOutcome.Succeeded<T> succeeded
        ? Optional.of(succeeded.value())
        : Optional.empty();
  }

  /** Like {@link #call(Duration, Function)}, but without a timeout. */
  <T> Optional<T> call(Function<Channel, T> work) {
    return call(NO_TIMEOUT, work);
  }

  /** Runs a subscription, and runs it again whenever it ends, until this connection is closed. */
  void keepSubscribed(Consumer<Channel> subscription) {
    call(channel -> {
      subscription.accept(channel);
      throw Status.UNAVAILABLE.withDescription("the subscription ended").asRuntimeException();
    });
  }

  /** Drops the current channel, so that the next request connects again. */
  void disconnect() {
    client.disconnect();
  }

  /** Cancels the calls in progress and prevents new ones. */
  @Override
  public void close() {
    client.close();
  }

  /**
   * Returns the address of a node with the preferred role, if one is found. The seeds are asked one
   * after another. A cluster of one node has no follower, so its leader is used.
   */
  private List<String> discover() {
    disconnect();
    List<String> addresses = shuffled(seeds.get());
    MemberInfo.VNodeState wanted =
        preference == Preference.LEADER || addresses.size() == 1
            ? MemberInfo.VNodeState.Leader
            : MemberInfo.VNodeState.Follower;
    for (String seed : addresses) {
      List<String> found = shuffled(EventProbe.nodesIn(wanted, seed, connector.get()));
      if (!found.isEmpty()) {
        return List.of(found.getFirst());
      }
    }
    return List.of();
  }

  private static <T> List<T> shuffled(List<T> list) {
    List<T> copy = new ArrayList<>(list);
    Collections.shuffle(copy);
    return copy;
  }
}
