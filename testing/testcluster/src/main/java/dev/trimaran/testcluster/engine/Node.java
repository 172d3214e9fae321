package dev.trimaran.testcluster.engine;

import dev.trimaran.base.port.LinkFault;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** The faults of one node, which apply to the servers of all its systems. */
final class Node {

  final int index;
  final Gate gate = new Gate();
  volatile boolean isKilled;

  /** The faults of outgoing messages, by the index of the receiving node. */
  private final Map<Integer, LinkFault> links = new ConcurrentHashMap<>();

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

  void setLink(int to, LinkFault fault) {
    if (fault.equals(LinkFault.NONE)) {
      links.remove(to);
    } else {
      links.put(to, fault);
    }
  }

  /** Returns whether any messages of this node arrive at another. */
  boolean reaches(Node other) {
    return isRunning() && other.isRunning() && !LinkFault.CUT.equals(links.get(other.index));
  }

  /** Returns the delay of the next message to a node, or {@link LinkFaults#LOST}. */
  long delayMs(int to) {
    LinkFault link = links.getOrDefault(to, LinkFault.NONE);
    boolean isLost = ThreadLocalRandom.current().nextInt(100) < link.lossPercent();
    return isLost ? LinkFaults.LOST : link.delayMs();
  }

  void heal() {
    isKilled = false;
    gate.setClosed(false);
    links.clear();
  }
}
