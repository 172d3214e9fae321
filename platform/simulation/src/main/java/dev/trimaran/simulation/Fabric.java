package dev.trimaran.simulation;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The simulated network: the links between the nodes, and the faults injected into those links. */
final class Fabric {

  /** How long a node takes to notice a refused or reset connection. */
  private static final long UNREACHABLE_DELAY_NANOS = 300_000;

  /** The interval at which a removed node tries to connect to the nodes that reject it. */
  private static final long REDIAL_NANOS = 500_000_000;

  /** The state of the link from one node to another, in one direction only. */
  static final class Link {
    @Nullable LinkSettings settings;
    boolean cut;
    boolean notificationPending;
    long lastArrival;
  }

  /**
   * All nodes, by ID. Do not iterate over this map, because the hash order could make the
   * simulation nondeterministic.
   */
  private final Map<NodeId, SimulatedNode> nodes;

  private final Map<Long, Link> links = new HashMap<>();

  /** For each removed node, the nodes that have rejected it in any of their incarnations. */
  private final Map<NodeId, Map<NodeId, SimulatedNode>> rejections = new HashMap<>();

  private final Scheduler scheduler;
  private final Trace trace;
  private final SeededRandomness random;
  LinkSettings settings = LinkSettings.CALM;

  Fabric(
      Map<NodeId, SimulatedNode> nodes, Scheduler scheduler, Trace trace, SeededRandomness random) {
    this.nodes = nodes;
    this.scheduler = scheduler;
    this.trace = trace;
    this.random = random;
  }

  Link link(SimulatedNode from, SimulatedNode to) {
    return links.computeIfAbsent(((long) from.index << 32) | to.index, key -> new Link());
  }

  /** Transmits a frame and takes ownership of the buffer. */
  boolean send(Incarnation from, NodeId to, ByteBuffer frame) {
    SimulatedNode target = nodes.get(to);
    Incarnation incarnation = target == null ? null : target.incarnation;
    if (target == null || incarnation == null) {
      if (target != null && !link(from.node, target).cut) {
        notifyUnreachable(from, target);
      }
      trace.record(from.node.id.value(), Trace.Kind.DROP, to.value());
      return false;
    }
    trace.record(from.node.id.value(), Trace.Kind.SEND, Trace.hash(frame) ^ to.value());
    Link link = link(from.node, target);
    LinkSettings linkSettings = link.settings == null ? settings : link.settings;
    if (link.cut || occurs(linkSettings.loss())) {
      trace.record(from.node.id.value(), Trace.Kind.DROP, to.value());
      return true;
    }
    if (occurs(linkSettings.duplication())) {
      deliver(from, incarnation, link, ByteBuffer.wrap(frame.array().clone()));
    }
    deliver(from, incarnation, link, frame);
    return true;
  }

  private void deliver(Incarnation from, Incarnation to, Link link, ByteBuffer frame) {
    LinkSettings linkSettings = link.settings == null ? settings : link.settings;
    long span = linkSettings.maxDelayNanos() - linkSettings.minDelayNanos();
    long delay = linkSettings.minDelayNanos() + (long) (random.nextDouble() * (span + 1));
    long arrival = scheduler.now() + delay;
    if (!occurs(linkSettings.reordering())) {
      arrival = Math.max(arrival, link.lastArrival);
      link.lastArrival = arrival;
    }
    NodeId sender = from.node.id;
    ScheduledEvent event =
        token -> {
          boolean lost = link.cut;
          trace.record(
              to.node.id.value(), lost ? Trace.Kind.DROP : Trace.Kind.RECEIVE, sender.value());
          if (!lost) {
            to.network.receive(sender, frame);
          }
          return true;
        };
    to.schedule(arrival - scheduler.now(), event, 0);
  }

  /**
   * Notifies {@code from} after a short delay that {@code to} is unreachable. At most one
   * notification is pending per link.
   */
  void notifyUnreachable(Incarnation from, SimulatedNode to) {
    Link link = link(from.node, to);
    if (link.notificationPending) {
      return;
    }
    link.notificationPending = true;
    ScheduledEvent event =
        token -> {
          link.notificationPending = false;
          if (from.isAlive()) {
            trace.record(from.node.id.value(), Trace.Kind.UNREACHABLE, to.id.value());
            from.network.unreachable(to.id);
          }
          return true;
        };
    scheduler.schedule(UNREACHABLE_DELAY_NANOS, event, 0);
  }

  /** Records that {@code reporter} rejects the node {@code removed} from now on. */
  void reject(SimulatedNode reporter, NodeId removed) {
    boolean isFirst = !rejections.containsKey(removed);
    rejections.computeIfAbsent(removed, _ -> new TreeMap<>()).put(reporter.id, reporter);
    SimulatedNode node = nodes.get(removed);
    if (isFirst && node != null && node.incarnation != null) {
      redial(node.incarnation);
    }
  }

  /** Lets a removed node that has restarted find out about its removal. */
  void opened(Incarnation incarnation) {
    if (rejections.containsKey(incarnation.node.id)) {
      redial(incarnation);
    }
  }

  /**
   * Models the connection attempts of a removed node. The notification cannot depend on a frame,
   * because a follower sends none once the leader has stopped sending to it.
   */
  private void redial(Incarnation removed) {
    ScheduledEvent event =
        token -> {
          SimulatedNode node = removed.node;
          rejections.getOrDefault(node.id, Map.of()).values().stream()
              .filter(peer -> peer.incarnation != null && peer.incarnation.network.rejects(node.id))
              .filter(peer -> !link(node, peer).cut && !link(peer, node).cut)
              .findFirst()
              .ifPresent(peer -> removed.network.removed(peer.id));
          redial(removed);
          return true;
        };
    removed.schedule(REDIAL_NANOS, event, 0);
  }

  private boolean occurs(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }
}
