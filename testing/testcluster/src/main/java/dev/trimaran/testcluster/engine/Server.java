package dev.trimaran.testcluster.engine;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.testcluster.engine.Layout.Port;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One incarnation of one system's server on one node, with its relays. */
final class Server {

  final Node node;
  private final Layout layout;
  private final BiFunction<Socket, Gate, Connection> newConnection;
  private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final List<Relay> relays = new ArrayList<>();
  private volatile @Nullable RunningRoles roles;
  private volatile CompletableFuture<Void> stopped = new CompletableFuture<>();
  private volatile boolean isDisconnected;

  Server(Node node, Layout layout, BiFunction<Socket, Gate, Connection> newConnection) {
    this.node = node;
    this.layout = layout;
    this.newConnection = newConnection;
  }

  /** Starts the server, and returns a future that completes when it has published its addresses. */
  CompletableFuture<Void> start(Path directory, Optional<ServerInterceptor> faults)
      throws IOException {
    var instruments =
        new Instruments(
            null,
            this::delayMs,
            disk -> disk,
            service -> instrument(service, faults.orElseThrow()));
    RunningRoles started = RunningRoles.start(layout.config(node.index, directory), instruments);
    synchronized (this) {
      roles = started;
      stopped = started.anyStopped();
      if (isDisconnected) { // The start has timed out.
        started.abort();
        throw new IOException(node.name() + " was stopped while it started");
      }
      if (relays.isEmpty()) {
        Port target = layout.hasSentinel ? Port.REPLICATION : Port.CLIENT;
        relays.add(new Relay(port(Port.RELAY), client -> serve(client, target)));
      }
      if (layout.isCacheCluster()) {
        relays.add(new Relay(port(Port.CLUSTER_RELAY), client -> serve(client, Port.CLUSTER)));
      }
    }
    return started.ready();
  }

  /**
   * Passes the open client port to a successor that has not started. New connections wait until the
   * future completes.
   */
  synchronized void handOverPort(Server successor, CompletableFuture<?> isReady) {
    if (!isDisconnected && !relays.isEmpty()) {
      Relay relay = relays.removeFirst();
      successor.relays.add(relay);
      relay.redirect(client -> {
        isReady.join();
        successor.serve(client, Port.CLIENT);
      });
    }
  }

  private ServerServiceDefinition instrument(
      ServerServiceDefinition service, ServerInterceptor faults) {
    service
        .getMethods()
        .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
    return ServerInterceptors.intercept(service, faults);
  }

  private long delayMs(String peer) {
    node.gate.pass();
    return isDisconnected ? LinkFaults.LOST : node.delayMs(layout.nodeOf(peer));
  }

  int port(Port port) {
    return layout.port(node.index, port);
  }

  CompletableFuture<Void> stopped() {
    return stopped;
  }

  boolean hasStopped() {
    return stopped.isDone();
  }

  boolean isStarted() {
    return roles != null;
  }

  RunningRoles roles() {
    return Objects.requireNonNull(roles);
  }

  /** Relays a client's connection to one of the server's ports, until the connection ends. */
  void serve(Socket client, Port port) {
    Connection connection = newConnection.apply(client, node.gate);
    connections.add(connection); // First, so that a concurrent kill cannot miss the connection.
    if (isDisconnected) {
      connection.close();
    } else {
      connection.run(port(port));
    }
    connections.remove(connection);
  }

  @SuppressWarnings("unchecked") // The method's name determines its types.
  <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
    var definition = (ServerMethodDefinition<Q, R>) methods.get(method.getFullMethodName());
    return DirectCall.invoke(Objects.requireNonNull(definition), request);
  }

  /** Closes the connections of Redis subscribers, and returns their number. */
  int dropSubscribers() {
    List<Connection> subscribers = connections.stream().filter(Connection::isSubscriber).toList();
    subscribers.forEach(Connection::close);
    return subscribers.size();
  }

  /** Makes the server appear dead to its clients and peers. */
  synchronized void disconnect() {
    isDisconnected = true;
    relays.forEach(Relay::close);
    connections.forEach(Connection::close);
  }

  /** Stops a disconnected server, whose node must not be paused. */
  synchronized void abort() {
    RunningRoles running = roles;
    if (running != null) {
      running.abort();
    }
  }
}
