package dev.trimaran.cache.cluster.link;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.cluster.table.TableCodec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as this node knows it: the newest table, a {@link Peer} for each run in it, and the
 * time. Each frame carries the version of its sender's table, so a node with an older one gets the
 * newer at once.
 */
public final class Peers {

  /** Takes the frames that are no matter of links and pings. */
  public interface Receiver {

    /**
     * @param from null for a node that has not joined, or that this node's table lacks
     */
    void received(FrameKind kind, @Nullable Peer from, WireReader body);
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
  private final RingRules rules;
  private final Wire frame = new Wire();
  private final Map<Integer, Peer> byRun = new LinkedHashMap<>();
  private final ArrayDeque<byte[]> toSelf = new ArrayDeque<>();

  /** When an address was last told of a difference between the tables. */
  private final Map<String, Long> toldMs = new HashMap<>();

  private Link.Listener ofStream = NOBODY;
  private Link.Listener ofClients = NOBODY;
  private Receiver receiver = (_, _, _) -> {};
  private OwnershipTable table = OwnershipTable.EMPTY;
  private Member self = Member.NOBODY;
  private long nowMs;
  private long wallMs;
  private long tickedMs;
  private long pausedUntilMs;
  private long changes;

  /**
   * @param address of this node's bus
   */
  public Peers(Bus bus, String address, RingRules rules) {
    this.bus = bus;
    this.address = address;
    this.rules = rules;
  }

  /** Sets who gets messages and frames; before the first table. */
  public void listen(Link.Listener stream, Link.Listener clients, Receiver frames) {
    ofStream = stream;
    ofClients = clients;
    receiver = frames;
  }

  /**
   * @param monotonicMs above 0
   */
  public void time(long monotonicMs, long sinceEpochMs) {
    nowMs = monotonicMs;
    wallMs = sinceEpochMs;
    // Not at the next tick: a flush may come first, and would blame the copies for the silence.
    if (nowMs - tickedMs > rules.timeoutMs() / 2) {
      pausedUntilMs = nowMs;
      byRun.values().forEach(Peer::forgive);
      toldMs.clear();
    }
  }

  /** Milliseconds of a monotonic clock. */
  public long now() {
    return nowMs;
  }

  public long wallMs() {
    return wallMs;
  }

  /**
   * When this node last went on after it had stood still; others are not to blame for that time.
   */
  public long pausedUntil() {
    return pausedUntilMs;
  }

  public RingRules rules() {
    return rules;
  }

  public OwnershipTable table() {
    return table;
  }

  /** This run; {@link Member#NOBODY} until it has joined. */
  public Member self() {
    return self;
  }

  public boolean hasJoined() {
    return self.run() != 0;
  }

  /** A number that grows with each new table, and whenever a peer is lost or found. */
  public long changes() {
    return changes;
  }

  void changed() {
    changes++;
  }

  /** The peer of a run that has not ended, or null. */
  public @Nullable Peer of(Member member) {
    return of(member.run());
  }

  public @Nullable Peer of(int run) {
    return byRun.get(run);
  }

  public Collection<Peer> all() {
    return byRun.values();
  }

  /** Takes a newer table. */
  public void table(OwnershipTable next, Member me) {
    table = next;
    self = me;
    changes++;
    List<Peer> ended =
        byRun.values().stream().filter(peer -> next.running(peer.member()) == null).toList();
    ended.forEach(peer -> byRun.remove(peer.run()));
    ended.forEach(Peer::lose);
    for (RingNode node : next.nodes().values()) {
      if (hasJoined() && next.running(node.member()) != null) {
        byRun.computeIfAbsent(node.run(), _ -> new Peer(this, node, ofStream, ofClients));
      }
    }
  }

  /**
   * Begins a frame.
   *
   * @param to a run; 0 for whichever has the address
   */
  public Wire frame(FrameKind kind, int to) {
    return frame
        .clear()
        .number(kind.ordinal())
        .number(self.run())
        .number(to)
        .number(table.version());
  }

  public void send(String to, Bus.Channel channel, byte[] bytes) {
    if (to.equals(address)) {
      toSelf.add(bytes);
    } else {
      bus.send(to, channel, bytes);
    }
  }

  /** Sends the table to an address. */
  public void sendTable(String to) {
    send(to, Bus.Channel.CONTROL, frame(FrameKind.TABLE, 0).bytes(TableCodec.encode(table)).copy());
  }

  public void received(String sender, byte[] bytes) {
    WireReader in = new WireReader(bytes);
    FrameKind kind = FrameKind.of(in.small());
    Peer from = byRun.get(in.small());
    int to = in.small();
    long version = in.number();
    if (kind != null && (to == 0 || to == self.run())) {
      dispatch(kind, from, in);
    }
    // The frames of a link may have waited, and show an older table than their sender has.
    boolean isFresh = kind != FrameKind.STREAM && kind != FrameKind.CLIENTS;
    if (version > table.version()
        || (version < table.version() && isFresh && kind != FrameKind.TABLE)) {
      compareTables(sender, version);
    }
  }

  private void dispatch(FrameKind kind, @Nullable Peer from, WireReader in) {
    if (from == null) {
      receiver.received(kind, null, in);
      return;
    }
    switch (kind) {
      case PING -> from.send(from.frame(FrameKind.PONG).number(wallMs));
      case PONG -> from.answered(in.number());
      case ALIVE -> from.forgive();
      case STREAM -> from.stream().received(in);
      case CLIENTS -> from.clients().received(in);
      case HELLO, TABLE, PROPOSAL, GOSSIP, ACKNOWLEDGEMENT, MISSING, FENCE, FENCED, UNUSED ->
          receiver.received(kind, from, in);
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
      send(with, Bus.Channel.CONTROL, frame(FrameKind.HELLO, 0).copy());
    }
  }

  /** A connection to an address was refused. */
  public void unreachable(String to) {
    byRun.values().stream().filter(peer -> peer.facts().bus().equals(to)).forEach(Peer::lose);
  }

  public void tick() {
    tickedMs = nowMs;
    byRun.values().forEach(Peer::tick);
  }

  /** The addresses of all other nodes that are not lost. */
  public List<String> addresses() {
    return byRun.values().stream()
        .filter(peer -> !peer.isSelf() && !peer.isLost())
        .map(peer -> peer.facts().bus())
        .toList();
  }

  /** Sends what was written to links; returns whether this node has sent anything to itself. */
  public boolean flush() {
    for (Peer peer : byRun.values()) {
      peer.stream().flush();
      peer.clients().flush();
    }
    boolean any = !toSelf.isEmpty();
    for (int left = toSelf.size(); left > 0; left--) {
      received(address, toSelf.remove());
    }
    return any;
  }
}
