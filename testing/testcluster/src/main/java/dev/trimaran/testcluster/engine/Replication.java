package dev.trimaran.testcluster.engine;

import static java.util.stream.Collectors.joining;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.testcluster.engine.Layout.Port;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes standalone caches behave like a Redis primary with asynchronous replicas.
 *
 * <p>A replica lags as far as its clients can allow: it catches up only when somebody waits for it
 * or reads from it. The writes that a failover loses therefore do not depend on timing.
 *
 * <p>A replica's data is a snapshot of the primary. While the replica is connected, its clients use
 * the primary's server, so that they receive published messages and their blocking reads wake up.
 * The snapshot is loaded into the replica's own server when it is promoted or loses the primary.
 */
final class Replication {

  enum Role {
    /** The primary, or a former primary that has not learned of the failover. */
    PRIMARY,
    REPLICA,
    DISCONNECTED_REPLICA
  }

  /** The replication status of one node, with its client port. */
  record Status(int port, Role role, boolean isUp, long offset) {}

  /** The status of all nodes at one moment. The epoch counts the failovers. */
  record Topology(List<Status> nodes, Status primary, long epoch) {

    List<Status> replicas() {
      return nodes.stream().filter(node -> !node.equals(primary)).toList();
    }
  }

  /** The server that executes the requests of one connection, and the role that it presents. */
  record Route(int port, Role role) {}

  private static final class Member {
    final Node node;
    final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    Role role = Role.DISCONNECTED_REPLICA;

    /** Counts versions of the data, not bytes. It is 0 until the node has been synchronized. */
    long offset;

    /** The running incarnation, or null if the node is down. */
    @Nullable Server server;

    /** Replicated data that the node's own server lacks. Null unless the role is REPLICA. */
    @Nullable CacheData received;

    Member(Node node) {
      this.node = node;
    }

    boolean isUp() {
      return server != null && !server.hasStopped() && node.isRunning();
    }

    boolean isConnectedTo(Member other) {
      return isUp() && other.isUp() && node.reaches(other.node) && other.node.reaches(node);
    }
  }

  private final ServerSet servers;
  private final BiConsumer<Integer, Integer> onFailover;
  private final List<Member> members;
  private Member primary;
  private long epoch;
  private final BiConsumer<Topology, Topology> onChange;
  private Topology announced;

  /** The primary's change counters when its offset last advanced. */
  private String counters = "";

  /**
   * Creates the roles. The listeners receive the old and the new port of the primary, and the old
   * and the new topology.
   */
  Replication(
      ServerSet servers,
      BiConsumer<Integer, Integer> onFailover,
      BiConsumer<Topology, Topology> onChange) {
    this.onChange = onChange;
    this.onFailover = onFailover;
    this.servers = servers;
    members = servers.nodes.stream().map(Member::new).toList();
    primary = members.getFirst();
    announced = topology();
  }

  /** Assigns the roles after a node or link has changed, with a failover if the primary is lost. */
  synchronized void reconcile() throws IOException {
    members.forEach(this::findIncarnation);
    if (!hasMajority(primary)) {
      promote(primary.isUp() ? this::hasMajority : Member::isUp);
    }
    assignRoles();
  }

  private void findIncarnation(Member member) {
    Server running =
        servers.servers().stream()
            .filter(server -> server.node == member.node && server.isStarted())
            .filter(server -> !server.hasStopped())
            .findFirst()
            .orElse(null);
    if (running != member.server) {
      member.server = running;
      member.received = null;
      member.role = Role.DISCONNECTED_REPLICA;
      member.offset = 0;
      if (member == primary) {
        counters = "";
      }
    }
  }

  private boolean hasMajority(Member member) {
    return members.stream().filter(member::isConnectedTo).count() > members.size() / 2;
  }

  /** Promotes a replica although the primary works. Returns false if no replica is suitable. */
  synchronized boolean failOver() throws IOException {
    long before = epoch;
    promote(each -> each.isConnectedTo(primary) && (hasMajority(each) || !hasMajority(primary)));
    assignRoles();
    return epoch > before;
  }

  /** Never promotes an empty replica or a former primary, which would lose replicated writes. */
  private void promote(Predicate<Member> isSuitable) throws IOException {
    Optional<Member> best =
        members.stream()
            .filter(each -> each != primary && each.role != Role.PRIMARY && each.offset > 0)
            .filter(isSuitable)
            .max(Comparator.comparingLong(each -> each.offset));
    if (best.isEmpty()) {
      return;
    }
    for (Member member : members) {
      if (member.role == Role.REPLICA) {
        setRole(member, Role.DISCONNECTED_REPLICA);
      }
    }
    Resp.call(serverPort(best.get()), List.of("SCRIPT", "FLUSH"));
    MemoryLog.add(
        "INFO failover of the cache from %s to %s, which lacks the scripts and any unreplicated writes"
            .formatted(primary.node.name(), best.get().node.name()));
    onFailover.accept(status(primary).port(), status(best.get()).port());
    primary = best.get();
    // A replica that misses this failover must not outrank the replicas of the new primary.
    primary.offset = members.stream().mapToLong(each -> each.offset).max().orElseThrow() + 1;
    epoch++;
  }

  private void assignRoles() throws IOException {
    setRole(primary, Role.PRIMARY);
    for (Member member : members) {
      boolean isConnected = member.isConnectedTo(primary);
      if (member != primary && isConnected && member.role != Role.REPLICA) {
        setRole(member, Role.REPLICA);
      } else if (!isConnected && member.role == Role.REPLICA && member.isUp()) {
        setRole(member, Role.DISCONNECTED_REPLICA);
      }
    }
    catchUp(node -> members.get(node.index).received == null);
    Topology before = announced;
    announced = topology();
    onChange.accept(before, announced);
  }

  /** Sentinel disconnects the clients of a node that it reconfigures, and Lettuce relies on it. */
  private void setRole(Member member, Role role) throws IOException {
    if (member.role == role) {
      return;
    }
    member.connections.forEach(Connection::close);
    if (member.received != null) {
      member.received.restore(serverPort(member), true);
      member.received = null;
    }
    member.role = role;
  }

  /** Copies the primary's data to the chosen replicas that are connected, and counts them. */
  synchronized int catchUp(Predicate<Node> isChosen) throws IOException {
    List<Member> replicas =
        members.stream()
            .filter(each -> each.role == Role.REPLICA && each.isConnectedTo(primary))
            .filter(each -> isChosen.test(each.node))
            .toList();
    if (!replicas.isEmpty()) {
      advanceOffset();
    }
    CacheData snapshot = null;
    for (Member replica : replicas) {
      if (replica.received == null || replica.offset != primary.offset) {
        snapshot = snapshot == null ? capture() : snapshot;
        replica.received = snapshot;
        replica.offset = primary.offset;
      }
    }
    return replicas.size();
  }

  /** Pauses the writes, because a replica never holds a part of a transaction or a script. */
  private CacheData capture() throws IOException {
    try (var cache = new CachePipeline(serverPort(primary))) {
      cache.call("CLIENT", "PAUSE", Integer.MAX_VALUE, "WRITE");
      try {
        return CacheData.capture(serverPort(primary));
      } finally {
        cache.call("CLIENT", "UNPAUSE");
      }
    }
  }

  /** Advances the primary's offset if its data has changed, which saves needless snapshots. */
  synchronized void advanceOffset() throws IOException {
    if (!primary.isUp()) {
      return;
    }
    String current =
        Resp.call(serverPort(primary), List.of("INFO", "persistence", "stats"))
            .words()
            .getFirst()
            .lines()
            .filter(line -> line.matches("(rdb_changes_since_last_save|rdb_saves|evicted_keys):.*"))
            .collect(joining());
    if (!current.equals(counters)) {
      counters = current;
      primary.offset++;
    }
  }

  /** Returns how many replicas acknowledge a node's writes to a client that has waited so long. */
  synchronized int acknowledge(Node writer, long waitedMs) throws IOException {
    return catchUp(replica -> {
      long there = writer.delayMs(replica.index);
      long back = replica.delayMs(writer.index);
      boolean isLost = there == LinkFaults.LOST || back == LinkFaults.LOST;
      return writer == primary.node && !isLost && there + back <= waitedMs;
    });
  }

  /** Routes a new connection to a node. The connection is closed when the route changes. */
  synchronized Route open(Node node, Connection connection) {
    Member member = members.get(node.index);
    member.connections.add(connection);
    return new Route(serverPort(member.role == Role.REPLICA ? primary : member), member.role);
  }

  void closed(Node node, Connection connection) {
    members.get(node.index).connections.remove(connection);
  }

  /** Returns the primary's server, unless it is down or paused. */
  synchronized Optional<Server> primary() {
    return primary.isUp() ? Optional.ofNullable(primary.server) : Optional.empty();
  }

  synchronized Topology topology() {
    return new Topology(members.stream().map(this::status).toList(), status(primary), epoch);
  }

  private Status status(Member member) {
    int port = servers.layout.port(member.node.index, Port.RELAY);
    return new Status(port, member.role, member.isConnectedTo(primary), member.offset);
  }

  private int serverPort(Member member) {
    return servers.layout.port(member.node.index, Port.CLIENT);
  }
}
