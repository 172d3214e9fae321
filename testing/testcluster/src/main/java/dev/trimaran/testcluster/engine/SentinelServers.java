package dev.trimaran.testcluster.engine;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testcluster.engine.Layout.Port;
import dev.trimaran.testcluster.engine.Replication.Topology;
import dev.trimaran.testcluster.spi.Interceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The servers of a cache that imitates Redis with Sentinel. Each server is a standalone cache.
 *
 * <pre>
 *  client --> RedisConnection --> ReplicationConnection --> server
 *     |       (request faults)             |
 *     +-----> SentinelSession ------> Replication (roles, and the replicas' data)
 * </pre>
 */
final class SentinelServers extends CacheServers {

  /** The usual number. By default, Redisson rejects a deployment with only one Sentinel. */
  private static final int SENTINELS = 3;

  private static final String NOTIFICATIONS = "notify-keyspace-events";

  private final List<Integer> sentinelPorts = FreePorts.pick(SENTINELS);
  private final List<Relay> relays = new ArrayList<>();
  private final Set<SentinelSession> sessions = ConcurrentHashMap.newKeySet();
  private final Set<Server> watched = ConcurrentHashMap.newKeySet();
  private final Replication replication =
      new Replication(this, this::publishSwitch, this::publishReplicas);
  private volatile boolean isOpen;

  /** Spring enables notifications once, at its start. One test's failover must not undo that. */
  private String notifications = "";

  SentinelServers(Layout layout, List<Node> nodes, Interceptor interceptor, Delays delays) {
    super(layout, nodes, interceptor, delays);
  }

  /** Opens the ports, after the servers have started. */
  void open() throws IOException {
    isOpen = true;
    reconcile();
    for (Node node : nodes) {
      int port = layout.port(node.index, Port.REPLICATION);
      relays.add(
          new Relay(port, client -> new ReplicationConnection(client, node, replication).serve()));
    }
    for (int port : sentinelPorts) {
      relays.add(new Relay(port, this::serveSentinel));
    }
  }

  void close() {
    isOpen = false;
    relays.forEach(Relay::close);
    relays.clear();
    sessions.forEach(SentinelSession::close);
  }

  private void serveSentinel(Socket client) {
    var session = new SentinelSession(client, this);
    sessions.add(session); // First, so that a concurrent close cannot miss the session.
    if (isOpen) {
      session.serve();
    }
    session.close();
    sessions.remove(session);
  }

  private void publishSwitch(int oldPort, int newPort) {
    sessions.forEach(session -> session.publishSwitch(oldPort, newPort));
  }

  private void publishReplicas(Topology before, Topology after) {
    sessions.forEach(session -> session.publishReplicas(before, after));
  }

  List<Integer> sentinelPorts() {
    return sentinelPorts;
  }

  Topology topology() {
    return replication.topology();
  }

  /** Reacts to a change of a node or a link. */
  void reconcile() {
    watched.retainAll(servers());
    for (Server server : servers()) {
      if (server.isStarted() && watched.add(server)) {
        var _ =
            server
                .stopped()
                .whenCompleteAsync(
                    (result, failure) -> stopped(server), Thread::startVirtualThread);
      }
    }
    try {
      replication.reconcile();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Handles SHUTDOWN, which stops a server without the engine's knowledge. */
  private void stopped(Server server) {
    if (isOpen && servers().contains(server)) {
      reconcile();
    }
  }

  boolean failOver() {
    try {
      return replication.failOver();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Lets all connected replicas catch up. Returns false if there is none. */
  boolean replicate() {
    try {
      return replication.catchUp(node -> true) > 0;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static UncheckedIOException failed(IOException cause) {
    return new UncheckedIOException("cannot replicate the cache: " + cause.getMessage(), cause);
  }

  @Override
  Optional<Server> findPrimary(String key) {
    return replication.primary();
  }

  @Override
  void serveAnywhere(Socket client) {
    findPrimary("")
        .ifPresentOrElse(
            server -> server.serve(client, Port.REPLICATION), () -> Connection.close(client));
  }

  @Override
  Server primary(Deadline deadline, String key) {
    reconcile();
    return findPrimary(key)
        .orElseThrow(() ->
            new IllegalStateException(
                "the cache's primary is down, and no replica can replace it;"
                    + " call heal() or resume() first"));
  }

  @Override
  void awaitRecovery(Deadline deadline) {
    primary(deadline, "");
    try {
      replicate();
    } catch (UncheckedIOException e) {
      // A reset must go on, so that it can replace a cache that a test has made unusable.
      MemoryLog.add("WARN " + e.getMessage());
    }
  }

  @Override
  void clear(Deadline deadline) {
    super.clear(deadline);
    replicate();
  }

  @Override
  Snapshot capture(Deadline deadline) {
    notifications = configure(deadline, List.of("CONFIG", "GET", NOTIFICATIONS));
    replicate();
    return super.capture(deadline);
  }

  @Override
  void restore(Deadline deadline, Captured captured) {
    super.restore(deadline, captured);
    if (!notifications.isEmpty()) {
      configure(deadline, List.of("CONFIG", "SET", NOTIFICATIONS, notifications));
    }
    replicate();
  }

  private String configure(Deadline deadline, List<String> command) {
    int port = primary(deadline, "").port(Port.CLIENT);
    return deadline.poll(
        "the cache's settings", () -> Optional.of(Resp.call(port, command).words().getLast()));
  }
}
