package dev.trimaran.chaos.process.cluster;

import static java.net.InetAddress.getLoopbackAddress;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A node of a {@link ClusterUnderTest}: its addresses, its process and its progress through the
 * cluster's membership. Any thread may call the public methods.
 */
public final class Node {

  /** The state as the test knows it, which may lag behind the cluster. It only moves forward. */
  public enum State {
    /** The node was added, but it is not known to be a full member yet. */
    JOINING,
    MEMBER,
    /** The node's removal was requested, so its process may exit at any time. */
    LEAVING,
    /** The node was removed, and its process has exited. */
    REMOVED
  }

  private final ClusterLayout layout;
  private final int number;
  private final Program command;
  private final ServerProcess process;
  private final boolean isVoter;
  private volatile State state;
  private volatile Connector connector = Connector.CLEAR_TEXT;
  private volatile NodeProbe probe;
  private boolean hasLostData;

  Node(ClusterLayout layout, int number, Program command, boolean isVoter, State state) {
    this.layout = layout;
    this.number = number;
    this.command = command;
    this.process = layout.server(number);
    this.probe = new NodeProbe(layout.address(number, Port.CLIENT));
    this.isVoter = isVoter;
    this.state = state;
  }

  public String name() {
    return member().name();
  }

  /** Returns the addresses of the key-value store and of the event store. */
  public Member member() {
    return layout.member(number);
  }

  /** Returns the cache's address for ordinary Redis clients. */
  public InetSocketAddress cacheAddress() {
    return new InetSocketAddress(getLoopbackAddress(), layout.port(number, Port.CACHE));
  }

  /** Returns the cache's address for Redis Cluster clients. */
  public InetSocketAddress cacheClusterAddress() {
    return new InetSocketAddress(getLoopbackAddress(), layout.port(number, Port.CACHE_CLUSTER));
  }

  /** Returns the address at which the other members connect to this node. */
  public InetSocketAddress peerAddress() {
    return new InetSocketAddress("127.0.0.1", member().peerPort());
  }

  /** Returns the address of the cache's cluster bus. */
  public InetSocketAddress busAddress() {
    return new InetSocketAddress("127.0.0.1", layout.port(number, Port.CACHE_BUS));
  }

  /** Returns the way in which clients currently connect to this node. */
  public Connector connector() {
    return connector;
  }

  /** Connects to the cache's port for ordinary Redis clients. */
  public RespClient connectToCache() throws IOException {
    return connector.redis(cacheAddress());
  }

  void use(Connector next) {
    connector = next;
    probe.close();
    probe = new NodeProbe(next.grpc(member().endpoint()));
  }

  public State state() {
    return state;
  }

  /** Returns whether the node's removal was requested and its process is not running. */
  public boolean hasLeft() {
    return state.compareTo(State.LEAVING) >= 0 && !process.isAlive();
  }

  /** Returns false if the node only stores cache data and belongs to no Raft group. */
  public boolean isVoter() {
    return isVoter;
  }

  public ServerProcess process() {
    return process;
  }

  NodeProbe probe() {
    return probe;
  }

  int number() {
    return number;
  }

  void advanceTo(State next) {
    Checks.that(next.compareTo(state) > 0, name() + " cannot go from " + state + " to " + next);
    state = next;
  }

  void markDataLost() {
    hasLostData = true;
  }

  /** Starts the process. The rejoin flag is ignored by a server that has regained its data. */
  void start(List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    if (hasLostData) {
      all.addAll(List.of("--initial-cluster-state", "rejoin"));
    }
    process.start(command.with(all));
  }

  @Override
  public String toString() {
    return name();
  }
}
