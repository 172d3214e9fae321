package dev.trimaran.raft.client;

import com.google.protobuf.ByteString;
import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.retry.NodeSelector;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Holds one connection per server address (endpoint) and selects the endpoint for each attempt of a
 * call. This class is thread-safe.
 */
final class Endpoints implements AutoCloseable {

  final Timeouts timeouts = new Timeouts();
  private final NodePreference preference = new NodePreference(this);
  private final Map<String, DirectPort> local;
  private final KvClientConfig config;
  private final boolean requiresLeader;
  private final Optional<Tls> tls;

  /** Both lists only grow, so that the index in a running call stays valid. */
  private final List<String> addresses = new CopyOnWriteArrayList<>();

  private final List<NodeConnection> nodes = new CopyOnWriteArrayList<>();

  private record Probe(long sentNanos, CompletableFuture<RangeResponse> reply) {}

  private final Map<Integer, Probe> probes = new ConcurrentHashMap<>();

  private final AtomicInteger cursor = new AtomicInteger();

  /** The indexes of the endpoints that new attempts use. */
  private volatile List<Integer> active = List.of();

  private volatile NodeSelector<Integer> selector = new NodeSelector<>(List::of);
  private volatile boolean isClosed;

  Endpoints(
      KvClientConfig config,
      KvSecurity security,
      boolean requiresLeader,
      Map<String, DirectPort> local) {
    this.local = Map.copyOf(local);
    this.config = config;
    this.requiresLeader = requiresLeader;
    this.tls =
        security.tls.isPresent() || config.requiresTls()
            ? Optional.of(load(security))
            : Optional.empty();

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
        index = nodes.size();
        nodes.add(connection(address));
        addresses.add(address);
      }
      indexes.add(index);
    }
    active.stream()
        .filter(index -> !indexes.contains(index))
        .forEach(index -> nodes.get(index).idle());
    active = indexes;
    selector = new NodeSelector<>(() -> indexes);
  }

  private NodeConnection connection(String address) {
    Supplier<Transport> grpc = () -> new GrpcConnection(address, tls, config, requiresLeader);
    boolean limitsResponses =
        config.maxMessageBytes() < Integer.MAX_VALUE; // Only gRPC can do that.
    Transport first =
        requiresLeader && !limitsResponses && !Boolean.getBoolean("trimaran.grpc-only")
            ? new PlainConnection(address, tls, local.get(address), timeouts, grpc)
            : grpc.get();
    return requiresLeader && !local.containsKey(address)
        ? new MonitoredConnection(first, config)
        : first;
  }

  List<Integer> active() {
    return active;
  }

  boolean isLocal(int index) {
    return local.containsKey(addresses.get(index));
  }

  /** Records that an endpoint has answered a call. */
  void succeeded(int index, String token) {
    if (requiresLeader && config.choice() == KvClientConfig.Choice.STICKY) {
      preference.succeeded(index, token);
    }
  }

  /** Makes new calls start at an endpoint. */
  synchronized void prefer(int index) {
    List<Integer> order = new ArrayList<>(active);
    if (order.contains(index)) {
      Collections.rotate(order, -order.indexOf(index));
      selector = new NodeSelector<>(() -> order);
    }
  }

  boolean requiresLeader() {
    return requiresLeader;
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

  NodeConnection node(int index) {
    return nodes.get(index);
  }

  /**
   * Reads a key from a node. Watches share a recent probe, so that thousands of them do not flood
   * the node.
   */
  CompletableFuture<RangeResponse> probe(int index, ByteString key, String token) {
    long intervalNanos = Durations.nanos(config.attemptTimeout());
    var own = new Probe(System.nanoTime(), new CompletableFuture<>());
    Probe used =
        probes.merge(
            index,
            own,
            (last, next) -> next.sentNanos - last.sentNanos < intervalNanos / 4 ? last : next);
    if (used.equals(own)) {
      var request = RangeRequest.newBuilder().setKey(key).setCountOnly(true).build();
      node(index)
          .send(
              new NodeConnection.Method<>(KVGrpc.getRangeMethod(), true),
              request,
              token,
              intervalNanos,
              own.reply);
    }
    return used.reply;
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    nodes.forEach(NodeConnection::close);
  }
}
