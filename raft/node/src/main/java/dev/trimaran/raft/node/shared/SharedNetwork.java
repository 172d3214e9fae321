package dev.trimaran.raft.node.shared;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.Poller;
import dev.trimaran.raft.node.wire.Bundle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets all Raft groups of a node share one network. Each incoming message (frame) contains a group
 * ID and is delivered to that group.
 *
 * <p>This class also reduces the traffic of idle groups. An idle group sends its heartbeats and
 * heartbeat responses as low-priority frames, using {@link Network#sendLater}. Low-priority frames
 * are queued. At a fixed interval, all queued frames for a peer are combined into a single frame,
 * called a bundle. Two idle nodes therefore exchange only one frame per interval in each direction,
 * no matter how many groups they run or which node leads each group.
 *
 * <p>The queue holds at most one frame for each combination of group and peer, so a newer
 * low-priority frame replaces the older one. Normal frames are sent immediately, so they may arrive
 * before low-priority frames that were queued earlier.
 */
public final class SharedNetwork implements Poller, Network.Receiver {

  private final Network network;
  private final long intervalNanos;
  private final Map<Long, Network.Receiver> receivers = new ConcurrentHashMap<>();
  private final Map<NodeId, Map<Long, ByteBuffer>> queued = new TreeMap<>();
  private volatile Loops.@Nullable Loop loop;
  private long nextSendNanos;

  /** Whether the loop polls again without being woken. Guarded by {@code queued}. */
  private boolean isScheduled;

  /**
   * Wraps {@code network} so that several groups can share it.
   *
   * @param intervalNanos the interval at which queued low-priority frames are sent, normally the
   *     heartbeat interval
   */
  public SharedNetwork(Network network, long intervalNanos) {
    Checks.argument(intervalNanos > 0, "intervalNanos must be positive");
    this.network = network;
    this.intervalNanos = intervalNanos;
  }

  /**
   * Opens the underlying network and starts receiving frames.
   *
   * @param eventLoop the event loop that calls {@link #poll}; it is woken when a low-priority frame
   *     is queued
   */
  public void open(Loops.Loop eventLoop) {
    loop = eventLoop;
    network.open(this);
  }

  /**
   * Returns one group's view of the shared network. Closing the returned network does not affect
   * other groups.
   */
  public Network forGroup(long group) {
    return new GroupNetwork(group);
  }

  /** Closes the underlying network, which disconnects all groups. */
  public void close() {
    network.close();
    receivers.clear();
  }

  @Override
  public long poll(long nowNanos) {
    Map<NodeId, List<ByteBuffer>> outgoing = new TreeMap<>();
    synchronized (queued) {
      if (!isScheduled) {
        nextSendNanos = endOfInterval(nowNanos);
      }
      isScheduled = !queued.isEmpty();
      if (!isScheduled) {
        return IDLE;
      }
      if (nowNanos - nextSendNanos < 0) {
        return nextSendNanos;
      }
      queued.forEach((to, frames) -> outgoing.put(to, new ArrayList<>(frames.values())));
      queued.clear();
    }
    outgoing.forEach(this::sendBundled);
    // Heartbeats recur, so keeping the timer saves a wakeup in each interval.
    nextSendNanos = endOfInterval(nowNanos);
    return nextSendNanos;
  }

  private long endOfInterval(long nowNanos) {
    return nowNanos + intervalNanos - Math.floorMod(nowNanos, intervalNanos);
  }

  private void sendBundled(NodeId to, List<ByteBuffer> frames) {
    for (int from = 0; from < frames.size(); from += Bundle.MAX_FRAMES) {
      List<ByteBuffer> batch =
          frames.subList(from, Math.min(frames.size(), from + Bundle.MAX_FRAMES));
      if (batch.size() == 1) {
        network.send(to, batch.getFirst());
      } else {
        network.send(to, Bundle.of(batch));
      }
    }
  }

  @Override
  public void received(NodeId from, ByteBuffer frame) {
    try {
      if (Bundle.isBundle(frame)) {
        for (ByteBuffer innerFrame : Bundle.split(frame)) {
          route(from, innerFrame);
        }
      } else {
        route(from, frame);
      }
    } catch (DecodeException e) {
      // Dropped like a lost frame, which Raft tolerates.
    }
  }

  private void route(NodeId from, ByteBuffer frame) throws DecodeException {
    Network.Receiver group = receivers.get(Bundle.group(frame));
    if (group != null) {
      group.received(from, frame);
    }
  }

  @Override
  public void unreachable(NodeId peer) {
    new TreeMap<>(receivers).values().forEach(group -> group.unreachable(peer));
  }

  @Override
  public void removed(NodeId reporter) {
    new TreeMap<>(receivers).values().forEach(group -> group.removed(reporter));
  }

  private void enqueue(NodeId to, long group, ByteBuffer frame) {
    boolean first;
    synchronized (queued) {
      first = queued.isEmpty() && !isScheduled;
      queued.computeIfAbsent(to, peer -> new TreeMap<>()).put(group, frame);
    }
    Loops.Loop target = loop;
    if (first && target != null) {
      target.wake();
    }
  }

  private final class GroupNetwork implements Network {

    private final long group;

    GroupNetwork(long group) {
      this.group = group;
    }

    @Override
    public void open(Receiver receiver) {
      Receiver previous = receivers.putIfAbsent(group, receiver);
      Checks.argument(previous == null, "the group is already running on this node");
    }

    @Override
    public boolean send(NodeId to, ByteBuffer... parts) {
      return network.send(to, parts);
    }

    @Override
    public boolean sendLater(NodeId to, ByteBuffer frame) {
      enqueue(to, group, frame);
      return true;
    }

    @Override
    public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
      network.updatePeers(addresses, removed);
    }

    @Override
    public void close() {
      receivers.remove(group);
    }
  }
}
