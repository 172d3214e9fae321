package dev.trimaran.cache.cluster.link;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.FrameHeader;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.MessageCodec;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the cluster: the latest table, a {@link Peer} for each run in that table, and
 * the current time. Every frame carries the version of its sender's table, so a node with an
 * outdated table receives the newer one immediately.
 */
public final class Peers {

  /** Receives the messages that are not handled by links and pings. */
  public interface Receiver {

    /**
     * @param from null if the sender has not joined, or is not in this node's table
     */
    void received(@Nullable Peer from, Message message);
  }

  private static final Link.Listener NOBODY =
      new Link.Listener() {
        @Override
        public void received(Peer from, WireReader message) {}

        @Override
        public void reset(Peer peer) {}
      };

  private final Bus bus;
  private final String address;
  private final ClusterRules rules;
  private final Wire frame = new Wire();
  private final Map<Integer, Peer> byRun = new LinkedHashMap<>();
  private final ArrayDeque<byte[]> toSelf = new ArrayDeque<>();

  /**
   * When each address was last told that the tables differ. This limits the rate of such frames.
   */
  private final Map<String, Long> toldMs = new HashMap<>();

  private Link.Listener streamListener = NOBODY;
  private Link.Listener clientsListener = NOBODY;
  private Receiver receiver = (from, message) -> {};
  private OwnershipTable table = OwnershipTable.EMPTY;
  private Member self = Member.NOBODY;

  /**
   * The table's rows, indexed by shard. Every request looks up a primary, and every tick examines
   * all shards, so these are derived once for each table.
   */
  private @Nullable Peer[] primaries = new Peer[0];

  private final BitSet inSync = new BitSet();
  private long nowMs;
  private long wallMs;
  private long tickedMs;
  private long pausedUntilMs;
  private long changes;
  private boolean hasWorked;
  private boolean isIdle;
  private long windowBytes = Long.MAX_VALUE;
  private long roomBytes = Long.MAX_VALUE;

  /**
   * @param address the address of this node's bus
   */
  public Peers(Bus bus, String address, ClusterRules rules) {
    this.bus = bus;
    this.address = address;
    this.rules = rules;
  }

  /** Sets the receivers of messages. Must be called before the first table arrives. */
  public void listen(Link.Listener stream, Link.Listener clients, Receiver frames) {
    streamListener = stream;
    clientsListener = clients;
    receiver = frames;
  }

  /**
   * Sets the clocks.
   *
   * @param monotonicMs a monotonic time, greater than 0
   */
  public void time(long monotonicMs, long sinceEpochMs) {
    nowMs = monotonicMs;
    wallMs = sinceEpochMs;
    // This process was paused. That must be noticed now, not at the next tick, because a flush
    // could come first and mistake the pause for a failure of the replicas.
    if (nowMs - tickedMs > rules.timeoutMs() / 2) {
      pausedUntilMs = nowMs;
      markBusy();
      byRun.values().forEach(Peer::restartTimeout);
      toldMs.clear();
    }
  }

  /**
   * Sets the memory limits.
   *
   * @param inFlightBytes the limit for the unacknowledged bytes of all replication streams together
   * @param room the value to report as {@link Peer#roomBytes}
   */
  public void limitMemory(long inFlightBytes, long room) {
    windowBytes = Math.min(rules.backlogBytes(), inFlightBytes / Math.max(1, byRun.size() - 1));
    roomBytes = room;
  }

  long windowBytes() {
    return windowBytes;
  }

  /** Returns the heap that all links use. */
  public long heapBytes() {
    long bytes = frame.heapBytes();
    for (Peer peer : byRun.values()) {
      bytes += peer.stream().heapBytes() + peer.clients().heapBytes();
    }
    return bytes;
  }

  /** Returns the monotonic time in milliseconds. */
  public long now() {
    return nowMs;
  }

  public long wallMs() {
    return wallMs;
  }

  /** Returns when this process last resumed after a pause. Timeouts count from that time. */
  public long pausedUntil() {
    return pausedUntilMs;
  }

  public ClusterRules rules() {
    return rules;
  }

  public OwnershipTable table() {
    return table;
  }

  /** Returns this run, or {@link Member#NOBODY} until the node has joined. */
  public Member self() {
    return self;
  }

  public boolean hasJoined() {
    return self.run() != 0;
  }

  /** Returns a counter that increases with each new table, and when a peer is lost or found. */
  public long changes() {
    return changes;
  }

  void changed() {
    changes++;
    markBusy();
  }

  /** Returns the peer for a run, or null if the run has ended. */
  public @Nullable Peer of(Member member) {
    return of(member.run());
  }

  public @Nullable Peer of(int run) {
    return byRun.get(run);
  }

  /** Returns the primary that the table names, or null if that run has ended or is unknown. */
  public @Nullable Peer primaryOf(int shard) {
    return shard < primaries.length ? primaries[shard] : null;
  }

  /** Returns whether this run is in the in-sync replica set of a shard. */
  public boolean isInSync(int shard) {
    return inSync.get(shard);
  }

  /** Returns the disk state that a member has reported. A run that has ended reports no problem. */
  public DiskState diskOf(Member member) {
    Peer peer = of(member);
    return peer == null ? DiskState.WRITABLE : peer.disk();
  }

  public Collection<Peer> all() {
    return byRun.values();
  }

  /** Adopts a newer table, in which this run is {@code me}. */
  public void table(OwnershipTable next, Member me) {
    table = next;
    self = me;
    changed();
    List<Peer> ended =
        byRun.values().stream().filter(peer -> next.running(peer.member()) == null).toList();
    ended.forEach(peer -> byRun.remove(peer.run()));
    indexRows(); // The listeners of the ended peers must not find those peers.
    ended.forEach(Peer::end);
    for (NodeEntry node : next.nodes().values()) {
      if (hasJoined() && next.running(node.member()) != null) {
        byRun.computeIfAbsent(
            node.run(), _ -> new Peer(this, node, streamListener, clientsListener));
      }
    }
    indexRows();
  }

  private void indexRows() {
    primaries = new Peer[table.rows().size()];
    for (int shard = 0; shard < primaries.length; shard++) {
      Row row = table.row(shard);
      primaries[shard] = of(row.primary());
      inSync.set(shard, row.inSync().contains(self));
    }
  }

  /** Returns a frame with a message for a run, or with {@code to} 0, for any run. */
  public byte[] encode(int to, Message message) {
    return MessageCodec.write(header(to), message, frame.clear()).copy();
  }

  /** Begins a frame in a reused buffer. */
  Wire frame(FrameKind kind, int to) {
    return MessageCodec.writeHeader(kind, header(to), frame.clear());
  }

  private FrameHeader header(int to) {
    return new FrameHeader(self.run(), to, table.version());
  }

  /** Sends a control message to whichever process has the address. It may be lost. */
  public void send(String to, Message message) {
    send(to, Bus.Channel.CONTROL, encode(0, message));
  }

  void send(String to, Bus.Channel channel, byte[] bytes) {
    if (to.equals(address)) {
      toSelf.add(bytes);
    } else {
      bus.send(to, channel, bytes);
    }
  }

  /** Sends the table to an address. */
  public void sendTable(String to) {
    send(to, new Message.Table(table));
  }

  /**
   * Handles a frame from the bus with the given address.
   *
   * @throws DecodeException if the frame contains a table or table command that cannot be read
   */
  public void received(String sender, byte[] bytes) throws DecodeException {
    WireReader in = new WireReader(bytes);
    FrameKind kind = FrameKind.of(in.small());
    FrameHeader header = MessageCodec.readHeader(in);
    long version = header.tableVersion();
    // Shard 0 of a converted cluster must not be mistaken for the only shard of an unsharded one.
    // In the other direction, the epochs reject such frames.
    boolean isPremature =
        kind != FrameKind.TABLE
            && OwnershipTable.isConverted(version)
            && !OwnershipTable.isConverted(table.version())
            && !rules.has(ClusterBug.SHARDED_FRAMES_READ_TOO_EARLY);
    if (kind != null && !isPremature && (header.to() == 0 || header.to() == self.run())) {
      dispatch(byRun.get(header.from()), MessageCodec.read(kind, in));
    }
    // A link's frames may be retransmissions, whose table version is outdated.
    boolean isFresh = kind != FrameKind.STREAM && kind != FrameKind.CLIENTS;
    if (version > table.version()
        || (version < table.version() && isFresh && kind != FrameKind.TABLE)) {
      compareTables(sender, version);
    }
  }

  private void dispatch(@Nullable Peer from, Message message) {
    switch (message) {
      case Message.Ping _ when from != null -> {
        from.send(new Message.Pong(wallMs));
        from.send(new Message.MemoryReport(roomBytes));
      }
      case Message.MemoryReport(long bytes) when from != null -> from.roomReported(bytes);
      case Message.Pong pong when from != null -> from.answered(pong.wallMs());
      case Message.Alive _ when from != null -> from.restartTimeout();
      case Message.Segment(FrameKind link, WireReader body) when from != null ->
          (link == FrameKind.STREAM ? from.stream() : from.clients()).received(body);
      case Message other -> receiver.received(from, other);
    }
  }

  private void compareTables(String with, long theirs) {
    Long told = toldMs.get(with);
    if (told != null && nowMs - told < rules.heartbeatMs() / 4) {
      return;
    }
    toldMs.put(with, nowMs);
    if (theirs < table.version()) {
      sendTable(with);
    } else {
      send(with, new Message.Hello());
    }
  }

  /** Marks the peer at an address as lost, because it refused a connection. */
  public void unreachable(String to) {
    byRun.values().stream().filter(peer -> peer.facts().bus().equals(to)).forEach(Peer::lose);
  }

  public void tick() {
    tickedMs = nowMs;
    byRun.values().forEach(Peer::tick);
  }

  /** Records work other than heartbeats, which may have started a timer. */
  public void markBusy() {
    hasWorked = true;
    isIdle = false;
  }

  /**
   * Returns whether the node was settled at its last tick, and has only exchanged heartbeats since.
   */
  public boolean isIdle() {
    return isIdle;
  }

  /**
   * Decides at the start of a tick whether the node is idle.
   *
   * @param isSettled whether the other parts of the node wait for nothing
   */
  public void updateIdle(BooleanSupplier isSettled) {
    isIdle = !hasWorked && areAllHealthy() && isSettled.getAsBoolean();
    hasWorked = false;
  }

  private boolean areAllHealthy() {
    for (Peer peer : byRun.values()) {
      if (!peer.isHealthy()) {
        return false;
      }
    }
    return true;
  }

  /** Keeps monitoring the peers that have been needed since the given time. */
  public void renewNeeds(long sinceMs) {
    for (Peer peer : byRun.values()) {
      peer.renewNeed(sinceMs);
    }
  }

  /** Makes the next tick ping all needed peers. */
  public void pingEarly() {
    byRun.values().forEach(Peer::pingEarly);
  }

  public long nextPingMs() {
    long next = Long.MAX_VALUE;
    for (Peer peer : byRun.values()) {
      next = Math.min(next, peer.nextPingMs());
    }
    return next;
  }

  /** Returns the addresses of all other nodes that are not lost. */
  public List<String> addresses() {
    return byRun.values().stream()
        .filter(peer -> !peer.isSelf() && !peer.isLost())
        .map(peer -> peer.facts().bus())
        .toList();
  }

  /** Flushes all links. Returns whether any frame was delivered to this node itself. */
  public boolean flush() {
    for (Peer peer : byRun.values()) {
      peer.stream().flush();
      peer.clients().flush();
    }
    boolean any = !toSelf.isEmpty();
    for (int left = toSelf.size(); left > 0; left--) {
      try {
        received(address, toSelf.remove());
      } catch (DecodeException e) {
        throw new IllegalStateException("a node must be able to read its own frames", e);
      }
    }
    return any;
  }
}
