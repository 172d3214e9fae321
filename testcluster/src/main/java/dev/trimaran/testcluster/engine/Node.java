package dev.trimaran.testcluster.engine;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** The faults of one node, which apply to the servers of all its systems. */
final class Node {

  private record Link(int lossPercent, long delayMs) {}

  final int index;
  final Gate gate = new Gate();
  volatile boolean isKilled;

  /** The faults of outgoing messages, by the index of the receiving node. */
  private final Map<Integer, Link> links = new ConcurrentHashMap<>();

  Node(int index) {
    this.index = index;
  }

  String name() {
    return ClusterPlan.name(index);
  }

  boolean isRunning() {
    return !isKilled && !gate.isClosed();
  }

  boolean hasFault() {
    return !isRunning() || !links.isEmpty();
  }

  void setLink(int to, int lossPercent, long delayMs) {
    if (lossPercent == 0 && delayMs == 0) {
      links.remove(to);
    } else {
      links.put(to, new Link(lossPercent, delayMs));
    }
  }

  /** Returns whether any messages of this node arrive at another. */
  boolean reaches(Node other) {
    Link link = links.get(other.index);
    return isRunning() && other.isRunning() && (link == null || link.lossPercent() < 100);
  }

  /** Returns the delay of the next message to a node, or {@link LinkFaults#LOST}. */
  long delayMs(int to) {
    Link link = links.get(to);
    if (link == null) {
      return 0;
    }
    boolean isLost = ThreadLocalRandom.current().nextInt(100) < link.lossPercent();
    return isLost ? LinkFaults.LOST : link.delayMs();
  }

  void heal() {
    isKilled = false;
    gate.setClosed(false);
    links.clear();
  }
}
