package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * One node of a {@link TrimaranCluster}, with the faults of {@code trimaran fault}. A fault lasts
 * until it is healed or the test ends, and no method waits for the cluster to recover.
 *
 * <p>Network faults apply to the messages between nodes, so clients can still reach the node. A
 * link has one fault at a time, and a new fault replaces the previous one.
 */
public final class TrimaranNode {

  /** The maximum delay of {@link #slow}. */
  public static final Duration MAX_DELAY = Duration.ofSeconds(10);

  private static final int ALL = 100;

  final int index;
  private final TrimaranCluster cluster;

  TrimaranNode(TrimaranCluster cluster, int index) {
    this.cluster = cluster;
    this.index = index;
  }

  /** Returns the name, such as {@code n1}. */
  public String name() {
    return ClusterPlan.name(index);
  }

  /** Returns this node's address for ordinary Redis clients. */
  public URI redisUri() {
    return uri("redis", Service.CACHE);
  }

  /** Returns this node's address for etcd clients. */
  public URI etcdEndpoint() {
    return uri("http", Service.KEY_VALUE_STORE);
  }

  /** Returns this node's address for event store clients, as {@code host:port}. */
  public String eventStoreEndpoint() {
    return uri("http", Service.EVENT_STORE).getAuthority();
  }

  private URI uri(String scheme, Service service) {
    return TrimaranCluster.uri(scheme, cluster.engine(service).port(index, service));
  }

  /** Returns false while the node is killed or paused. */
  public boolean isRunning() {
    return cluster.engine().isRunning(index);
  }

  /**
   * Crashes the node. Its connections close, its ports refuse new ones, and it hands nothing over
   * to the other nodes. Its files are kept. Does nothing to a killed node.
   */
  public TrimaranNode kill() {
    cluster.engine().kill(index);
    return this;
  }

  /**
   * Freezes the node, like a long garbage collection. Its connections stay open, but it sends
   * nothing to clients or nodes until it resumes.
   *
   * @throws IllegalStateException if the node has been killed
   */
  public TrimaranNode pause() {
    cluster.engine().pause(index);
    return this;
  }

  /** Ends a pause, or starts a killed node on its files. Does nothing to a running node. */
  public TrimaranNode resume() {
    cluster.engine().resume(index);
    return this;
  }

  /** Kills the node if it is running, and starts it again on its files. */
  public TrimaranNode restart() {
    cluster.engine().kill(index);
    return resume();
  }

  /** Partitions this node from all other nodes, as {@code trimaran fault cut} does. */
  public TrimaranNode partition() {
    return setLinks(others(), ALL, 0);
  }

  /** Partitions this node from the given nodes only. */
  public TrimaranNode partitionFrom(TrimaranNode... nodes) {
    if (nodes.length == 0 || !others().containsAll(List.of(nodes))) {
      throw new IllegalArgumentException("choose one or more of " + others());
    }
    return setLinks(List.of(nodes), ALL, 0);
  }

  /** Drops the messages that this node sends to other nodes. It still receives their messages. */
  public TrimaranNode oneWay() {
    others().forEach(other -> cluster.engine().setLink(index, other.index, ALL, 0));
    return this;
  }

  /** Delays the messages between this node and the others in each direction. */
  public TrimaranNode slow(Duration delay) {
    if (delay.toMillis() < 1 || delay.compareTo(MAX_DELAY) > 0) {
      throw new IllegalArgumentException("the delay must be from 1 ms to 10 s, not " + delay);
    }
    return setLinks(others(), 0, delay.toMillis());
  }

  /** Drops a percentage of the messages between this node and the others in each direction. */
  public TrimaranNode lossy(int percent) {
    if (percent < 1 || percent > ALL) {
      throw new IllegalArgumentException("the loss must be from 1 to 100 percent, not " + percent);
    }
    return setLinks(others(), percent, 0);
  }

  /**
   * Ends the network faults between this node and the others, and {@linkplain #resume resumes} it.
   */
  public TrimaranNode heal() {
    healLinks();
    return resume();
  }

  void healLinks() {
    if (cluster.nodes().size() > 1) {
      setLinks(others(), 0, 0);
    }
  }

  private List<TrimaranNode> others() {
    if (cluster.nodes().size() == 1) {
      throw new IllegalStateException(
          "a network fault applies between nodes, but the cluster has only one; add nodes(3) to its"
              + " builder, or use onRequest to make a client's requests fail");
    }
    return cluster.nodes().stream().filter(node -> node.index != index).toList();
  }

  private TrimaranNode setLinks(List<TrimaranNode> others, int lossPercent, long delayMs) {
    for (TrimaranNode other : others) {
      cluster.engine().setLink(index, other.index, lossPercent, delayMs);
      cluster.engine().setLink(other.index, index, lossPercent, delayMs);
    }
    return this;
  }

  @Override
  public String toString() {
    return name();
  }
}
