package dev.trimaran.cache.cluster.link;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.RingNode;

/**
 * One run of a node, this one included, as this node sees it. A peer is <i>lost</i> when it refuses
 * connections or leaves pings unanswered, until it answers again.
 */
public final class Peer {

  /** A peer is pinged for so many heartbeats after it was last needed. */
  private static final int NEEDED_BEATS = 3;

  private final Peers peers;
  private final RingNode node;
  private final Link stream;
  private final Link clients;
  private boolean lost;
  private long neededMs = Long.MIN_VALUE / 2;
  private long answeredMs;
  private long pingedMs = Long.MIN_VALUE / 2;
  private long clockAheadMs;

  Peer(Peers peers, RingNode node, Link.Listener ofStream, Link.Listener ofClients) {
    this.peers = peers;
    this.node = node;
    stream = new Link(this, FrameKind.STREAM, ofStream);
    clients = new Link(this, FrameKind.CLIENTS, ofClients);
  }

  public Member member() {
    return node.member();
  }

  public int run() {
    return node.run();
  }

  public NodeFacts facts() {
    return node.facts();
  }

  public Link stream() {
    return stream;
  }

  public Link clients() {
    return clients;
  }

  public boolean isLost() {
    return lost;
  }

  public boolean isSelf() {
    return node.run() == peers.self().run();
  }

  /** How far its wall clock is ahead of this node's, by its last answer. */
  public long clockAheadMs() {
    return clockAheadMs;
  }

  /**
   * This node depends on the peer now, and wants to know when it is lost. Call this at each tick.
   */
  public void need() {
    if (!isNeeded()) {
      answeredMs = peers.now();
    }
    neededMs = peers.now();
  }

  boolean isNeeded() {
    return peers.now() - neededMs <= NEEDED_BEATS * peers.rules().heartbeatMs();
  }

  /** Begins a frame for this peer in a reused buffer. */
  Wire frame(FrameKind kind) {
    return peers.frame(kind, run());
  }

  void send(Bus.Channel channel, byte[] frame) {
    peers.send(node.facts().bus(), channel, frame);
  }

  /** Sends a message, which may be lost. */
  public void send(Bus.Channel channel, Message message) {
    send(channel, peers.encode(run(), message));
  }

  /** Sends a control message, which may be lost. */
  public void send(Message message) {
    send(Bus.Channel.CONTROL, message);
  }

  void tick() {
    if (lost || stream.isWaiting() || clients.isWaiting()) {
      need();
    }
    stream.tick();
    clients.tick();
    if (!isNeeded()) {
      return;
    }
    if (peers.now() - answeredMs > peers.rules().timeoutMs()) {
      lose();
    }
    if (peers.now() - pingedMs >= peers.rules().heartbeatMs()) {
      pingedMs = peers.now();
      send(new Message.Ping());
      if (!lost) {
        stream.heartbeat();
        clients.heartbeat();
      }
    }
  }

  void answered(long wallMs) {
    clockAheadMs = wallMs - peers.wallMs();
    answeredMs = peers.now();
    if (lost) {
      lost = false;
      peers.changed();
    }
  }

  /** Its silence so far does not count. */
  void forgive() {
    answeredMs = peers.now();
  }

  void lose() {
    if (!lost && !isSelf()) {
      lost = true;
      stream.reset();
      clients.reset();
      peers.changed();
    }
  }

  @Override
  public String toString() {
    return member().toString();
  }
}
