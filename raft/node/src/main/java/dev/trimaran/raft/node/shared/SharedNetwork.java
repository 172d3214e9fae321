package dev.trimaran.raft.node.shared;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.node.wire.Bundle;
import dev.trimaran.raft.node.wire.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Multiplexes one network between all Raft groups of a node. Each incoming frame is routed by its
 * group ID. Low-priority frames ({@link Network#sendLater}) are collected and sent as one bundle
 * per peer at fixed intervals. Idle heartbeats and their responses therefore cost two frames per
 * pair of nodes and interval, regardless of the number of groups and of which nodes lead them.
 *
 * <p>Only the latest low-priority frame is kept for each group and peer, because it supersedes the
 * previous one. All other frames are sent immediately and may overtake the waiting frames.
 */
public final class SharedNetwork implements Poller, Network.Receiver {

  private final Network network;
  private final long intervalNanos;
  private final Map<Long, Network.Receiver> receivers = new ConcurrentHashMap<>();
  private final Map<NodeId, Map<Long, ByteBuffer>> waiting = new TreeMap<>();
  private final AtomicLong dropped = new AtomicLong();
  private volatile Loops.@Nullable Loop loop;
  private long due;

  /**
   * Creates a multiplexer for {@code network}.
   *
   * @param intervalNanos the maximum delay of a low-priority frame, normally the heartbeat interval
   */
  public SharedNetwork(Network network, long intervalNanos) {
    Checks.argument(intervalNanos > 0, "intervalNanos must be positive");
    this.network = network;
    this.intervalNanos = intervalNanos;
  }

  /** Starts receiving. {@code drivenBy} is the event loop that polls this object. */
  public void open(Loops.Loop drivenBy) {
    loop = drivenBy;
    network.open(this);
  }

  /** Returns the network for one group. Closing it does not affect other groups. */
  public Network of(long group) {
    return new GroupNetwork(group);
  }

  /**
   * Returns the number of frames dropped because they were malformed or their group is not running
   * on this node.
   */
  public long dropped() {
    return dropped.get();
  }

  /** Closes the network of all groups. */
  public void close() {
    network.close();
    receivers.clear();
  }

  @Override
  public long poll(long nowNanos) {
    Map<NodeId, List<ByteBuffer>> outgoing = new TreeMap<>();
    synchronized (waiting) {
      if (waiting.isEmpty()) {
        due = 0;
        return IDLE;
      }
      if (due == 0) {
        due = nowNanos + intervalNanos - Math.floorMod(nowNanos, intervalNanos);
      }
      if (nowNanos - due < 0) {
        return due;
      }
      due = 0;
      waiting.forEach((to, frames) -> outgoing.put(to, new ArrayList<>(frames.values())));
      waiting.clear();
    }
    outgoing.forEach(this::sendBundled);
    return IDLE;
  }

  private void sendBundled(NodeId to, List<ByteBuffer> frames) {
    for (int from = 0; from < frames.size(); from += Bundle.MAX_FRAMES) {
      List<ByteBuffer> some =
          frames.subList(from, Math.min(frames.size(), from + Bundle.MAX_FRAMES));
      if (some.size() == 1) {
        network.send(to, some.getFirst());
      } else {
        network.send(to, Bundle.of(some));
      }
    }
  }

  @Override
  public void received(NodeId from, ByteBuffer frame) {
    try {
      if (Bundle.is(frame)) {
        for (ByteBuffer one : Bundle.split(frame)) {
          route(from, one);
        }
      } else {
        route(from, frame);
      }
    } catch (MalformedFrameException e) {
      dropped.incrementAndGet();
    }
  }

  private void route(NodeId from, ByteBuffer frame) throws MalformedFrameException {
    Network.Receiver group = receivers.get(Bundle.group(frame));
    if (group == null) {
      dropped.incrementAndGet();
    } else {
      group.received(from, frame);
    }
  }

  @Override
  public void unreachable(NodeId peer) {
    new TreeMap<>(receivers).values().forEach(group -> group.unreachable(peer));
  }

  private void later(NodeId to, long group, ByteBuffer frame) {
    boolean first;
    synchronized (waiting) {
      first = waiting.isEmpty();
      waiting.computeIfAbsent(to, peer -> new TreeMap<>()).put(group, frame);
    }
    Loops.Loop woken = loop;
    if (first && woken != null) {
      woken.wake();
    }
  }

  private final class GroupNetwork implements Network {

    private final long group;

    GroupNetwork(long group) {
      this.group = group;
    }

    @Override
    public void open(Receiver receiver) {
      Receiver before = receivers.putIfAbsent(group, receiver);
      Checks.argument(before == null, "the group is already running on this node");
    }

    @Override
    public boolean send(NodeId to, ByteBuffer... parts) {
      return network.send(to, parts);
    }

    @Override
    public boolean sendLater(NodeId to, ByteBuffer frame) {
      later(to, group, frame);
      return true;
    }

    @Override
    public void close() {
      receivers.remove(group);
    }
  }
}
