package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.EventProbe;
import dev.trimaran.events.client.gossip.MemberInfo;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client connection that behaves like KurrentDB's own clients. It asks the cluster's gossip
 * service which nodes are leader and followers, and connects to a node with the preferred role.
 * After a failure, it repeats this discovery. This class is not thread-safe, except that any thread
 * may call {@link #disconnect} and {@link #close}.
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

  private final Supplier<List<String>> seeds;
  private final Supplier<Connector> connector;
  private final Preference preference;
  private final Metadata headers = new Metadata();
  private @Nullable ManagedChannel channel;
  private boolean closed;
  private final long createdNanos = System.nanoTime();
  private long timeoutNanos = Long.MAX_VALUE;

  /**
   * Creates a connection.
   *
   * @param seeds supplies the current addresses for discovery, as a DNS name does for a real client
   */
  Connection(Supplier<List<String>> seeds, Supplier<Connector> connector, Preference preference) {
    this.connector = connector;
    this.seeds = seeds;
    this.preference = preference;
    headers.put(REQUIRES_LEADER, Boolean.toString(preference == Preference.LEADER));
  }

  /**
   * Sets a deadline for this connection. Once {@code limit} has elapsed, {@link #channel()} returns
   * null, even if a node is available.
   */
  synchronized void expireAfter(Duration limit) {
    timeoutNanos = System.nanoTime() - createdNanos + limit.toNanos();
  }

  /**
   * Returns a channel to a node with the preferred role, waiting until such a node exists. Returns
   * null if this connection is closed or the timeout set by {@link #expireAfter} has expired.
   */
  @Nullable Channel channel() throws InterruptedException {
    while (true) {
      synchronized (this) {
        if (closed || System.nanoTime() - createdNanos > timeoutNanos) {
          return null;
        }
        if (channel != null) {
          return ClientInterceptors.intercept(
              channel, MetadataUtils.newAttachHeadersInterceptor(headers));
        }
      }
      Connector current = connector.get();
      String endpoint = discover(current);
      if (endpoint == null) {
        Thread.sleep(RETRY_MILLIS);
      } else {
        use(current.grpc(endpoint).build(), current);
      }
    }
  }

  private synchronized void use(ManagedChannel found, Connector openedBy) {
    if (closed || !openedBy.equals(connector.get())) {
      found.shutdownNow();
    } else {
      channel = found;
    }
  }

  /** Drops the current channel, so that the next request discovers a node again. */
  synchronized void disconnect() {
    if (channel != null) {
      channel.shutdownNow();
      channel = null;
    }
  }

  /**
   * Like {@link #disconnect}, but also pauses briefly, so that a client that is rejected
   * immediately does not retry in a tight loop.
   */
  void disconnectAndPause() throws InterruptedException {
    disconnect();
    Thread.sleep(RETRY_MILLIS);
  }

  /** Cancels the calls in progress and prevents new ones. */
  @Override
  public synchronized void close() {
    closed = true;
    disconnect();
  }

  /**
   * Returns the address of a node with the preferred role, or null if none is found. The seeds are
   * asked one after another. A cluster of one node has no follower, so its leader is used.
   */
  private @Nullable String discover(Connector current) {
    List<String> addresses = shuffled(seeds.get());
    MemberInfo.VNodeState wanted =
        preference == Preference.LEADER || addresses.size() == 1
            ? MemberInfo.VNodeState.Leader
            : MemberInfo.VNodeState.Follower;
    for (String seed : addresses) {
      List<String> found = shuffled(EventProbe.nodesIn(wanted, seed, current));
      if (!found.isEmpty()) {
        return found.getFirst();
      }
    }
    return null;
  }

  private static <T> List<T> shuffled(List<T> list) {
    List<T> copy = new ArrayList<>(list);
    Collections.shuffle(copy);
    return copy;
  }
}
