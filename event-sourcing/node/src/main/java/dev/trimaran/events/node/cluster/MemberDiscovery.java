package dev.trimaran.events.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the client-facing addresses of the other nodes by polling them once per second over the
 * Raft connections. A node's configuration therefore does not have to list those addresses. A node
 * that responds is considered alive. Each poll also collects the {@link MemoryReports}.
 */
public final class MemberDiscovery implements ClusterView, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MemberDiscovery.class);
  private static final byte[] ADDRESS_REQUEST = {1};
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /**
   * The first polls are more frequent, because nodes that start together miss the first request.
   */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  private final RaftNode raft;
  private volatile NodeAddress localAddress;

  private final Map<NodeId, NodeAddress> addresses = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> lastResponseNanos = new ConcurrentHashMap<>();
  private final Thread poller;
  private final MemoryReports reports;

  /**
   * Starts polling.
   *
   * @param localAddress the address at which this node serves clients
   * @param listed looks up a node in the member list
   */
  public MemberDiscovery(
      RaftNode raft,
      NodeAddress localAddress,
      TableMemory tables,
      Function<NodeId, Optional<ClusterMember>> listed) {
    this.reports = new MemoryReports(raft, tables, listed);
    nodes(raft.view()).stream()
        .filter(node -> !node.equals(raft.view().self()))
        .forEach(reports::onSilence);
    this.raft = raft;
    this.localAddress = localAddress;

    raft.onAsk(
        VersionRequests.handler(
            reports.handler(
                (from, request) -> CompletableFuture.completedFuture(this.localAddress.encode()))));
    this.poller = Thread.ofVirtual().name("event store members").start(this::run);
  }

  /**
   * Sets this node's priority for taking over from a resigning leader. The setting is lost when the
   * node stops.
   */
  public void setPriority(int priority) {
    localAddress = new NodeAddress(localAddress.host(), localAddress.port(), priority);
  }

  private void run() {
    try {
      var pauses = new ExponentialBackoff(FIRST_PAUSE, PERIOD);
      for (long round = 1; !raft.stopped().isDone(); round++) {
        Set<NodeId> nodes = nodes(raft.view());
        addresses.keySet().retainAll(nodes);
        reports.tables().retainMembers(nodes::contains);
        lastResponseNanos.keySet().retainAll(nodes);
        nodes.stream().filter(node -> !node.equals(raft.view().self())).forEach(this::poll);
        Thread.sleep(pauses.pause(round));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void poll(NodeId node) {
    reports.request(node, PERIOD);
    raft.ask(node, ADDRESS_REQUEST, PERIOD)
        .whenComplete((response, failure) -> {
          // A node that does not respond is treated as down, whatever the reason.
          if (failure == null) {
            onResponse(node, response);
          }
        });
  }

  private void onResponse(NodeId node, byte[] response) {
    try {
      addresses.put(node, NodeAddress.decode(response));
      lastResponseNanos.put(node, System.nanoTime());
    } catch (DecodeException e) {
      LOG.warn("{} sent a malformed address: {}", node, e.getMessage());
    }
  }

  @Override
  public List<Member> members() {
    View view = raft.view();
    List<Member> members = new ArrayList<>();
    for (NodeId node : nodes(view)) {
      boolean self = node.equals(view.self());
      NodeAddress address =
          self ? localAddress : addresses.getOrDefault(node, new NodeAddress("", 0));
      members.add(
          new Member(
              node, address.host(), address.port(), role(view, node, self), address.priority()));
    }
    return members;
  }

  /**
   * Returns the members of the group, and this node even before it has learned that it was added.
   */
  private static Set<NodeId> nodes(View view) {
    Set<NodeId> nodes = new TreeSet<>(view.configuration().members());
    nodes.add(view.self());
    return nodes;
  }

  @Override
  public boolean isReadOnlyReplica(NodeId node) {
    return !raft.view().configuration().isVoter(node);
  }

  private ClusterView.Role role(View view, NodeId node, boolean self) {
    if (node.equals(view.leader())) {
      return ClusterView.Role.LEADER;
    }
    Long last = lastResponseNanos.get(node);
    boolean alive = self || last != null && System.nanoTime() - last < 3 * PERIOD.toNanos();
    return alive ? ClusterView.Role.FOLLOWER : ClusterView.Role.UNKNOWN;
  }

  @Override
  public long leaderTerm() {
    View view = raft.view();
    return view.self().equals(view.leader()) ? view.term() : 0;
  }

  @Override
  public void close() {
    poller.interrupt();
  }
}
