package dev.trimaran.cache.cluster.link;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;

/**
 * This node's view of one run of a node, which may be itself. A peer is <i>lost</i> from the moment
 * it refuses a connection or leaves pings unanswered for the failure timeout, until it answers
 * again. Only peers that this node depends on are pinged, so the traffic does not grow with the
 * size of the cluster.
 */
public final class Peer {

  /** A peer is pinged for this many heartbeats after it was last needed. */
  private static final int NEEDED_BEATS = 3;

  /** A report of a disk problem expires after this many failure timeouts, unless it is repeated. */
  private static final int DISK_REPORT_TIMEOUTS = 2;

  private final Peers peers;
  private final NodeEntry node;
  private final Link stream;
  private final Link clients;
  private boolean lost;
  private long neededMs = Long.MIN_VALUE / 2;
  private long answeredMs;
  private long pingedMs = Long.MIN_VALUE / 2;
  private long clockAheadMs;
  private DiskState reportedDisk = DiskState.WRITABLE;
  private long diskReportedMs;
  private long unwritableSinceMs;
  private long roomBytes = Long.MAX_VALUE;
  private long trimmedMs;

  Peer(Peers peers, NodeEntry node, Link.Listener streamListener, Link.Listener clientsListener) {
    this.peers = peers;
    this.node = node;
    stream = new Link(this, FrameKind.STREAM, streamListener);
    clients = new Link(this, FrameKind.CLIENTS, clientsListener);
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

  /** Returns whether this node must make up for hash ranges that differ from the peer's. */
  public boolean hasPublicSeedUnlikeThisNode() {
    NodeEntry self = peers.table().running(peers.self());
    return !facts().hasPrivateSeed()
        && self != null
        && self.facts().hasPrivateSeed()
        && !peers.rules().has(ClusterBug.HASH_SEEDS_ASSUMED_EQUAL);
  }

  /** Returns how far the peer's wall clock was ahead of this node's at its last answer. */
  public long clockAheadMs() {
    return clockAheadMs;
  }

  /** Returns the state of the peer's disk, according to its recent reports. */
  public DiskState disk() {
    boolean isRecent =
        peers.now() - diskReportedMs < DISK_REPORT_TIMEOUTS * peers.rules().timeoutMs();
    return isRecent ? reportedDisk : DiskState.WRITABLE;
  }

  /** Returns for how long the peer has been reporting a disk problem, or 0 if it reports none. */
  public long unwritableMs() {
    return disk() == DiskState.WRITABLE ? 0 : peers.now() - unwritableSinceMs;
  }

  public void diskReported(DiskState state) {
    if (disk() == DiskState.WRITABLE) {
      unwritableSinceMs = peers.now();
    }
    reportedDisk = state;
    diskReportedMs = peers.now();
  }

  /**
   * Returns how much memory the peer had for one write at its last answer. The result is {@link
   * Long#MAX_VALUE} before the first report.
   */
  public long roomBytes() {
    return roomBytes;
  }

  void roomReported(long bytes) {
    roomBytes = bytes;
  }

  long windowBytes() {
    return peers.windowBytes();
  }

  /** Keeps monitoring the peer. Code that depends on the peer calls this at every full tick. */
  public void need() {
    if (!isNeeded()) {
      answeredMs = peers.now();
    }
    neededMs = peers.now();
  }

  boolean isNeeded() {
    return peers.now() - neededMs <= NEEDED_BEATS * peers.rules().heartbeatMs();
  }

  void renewNeed(long sinceMs) {
    if (neededMs >= sinceMs) {
      need();
    }
  }

  void markBusy() {
    peers.markBusy();
  }

  /**
   * Returns whether the peer is active and has answered since the last ping, so that no timeout is
   * near.
   */
  boolean isHealthy() {
    NodeEntry current = peers.table().running(member());
    return !lost
        && (answeredMs >= pingedMs || !isNeeded())
        && disk() == DiskState.WRITABLE
        && current != null
        && current.state() == NodeEntry.State.ACTIVE;
  }

  void pingEarly() {
    pingedMs = Long.MIN_VALUE / 2;
  }

  long nextPingMs() {
    return isNeeded() ? pingedMs + peers.rules().heartbeatMs() : Long.MAX_VALUE;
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
    if (peers.now() - trimmedMs >= peers.rules().timeoutMs()) {
      trimmedMs = peers.now();
      stream.trim();
      clients.trim();
    }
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

  /** Restarts the failure timeout, because the silence so far does not indicate a failure. */
  void restartTimeout() {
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

  /**
   * Called when the peer's run has ended. A lost peer's messages are still delivered, so the
   * subscribers and proxies that it has registered since it was lost must be released too.
   */
  void end() {
    if (lost) {
      clients.reset();
    } else {
      lose();
    }
  }

  @Override
  public String toString() {
    return member().toString();
  }
}
