package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The virtual nodes whose primary this node is. It follows the table, keeps a {@link Follower} for
 * each copy, and asks the table for the changes that {@link Steering} wants.
 */
public final class Primaries {

  /** Handovers come in waves, so clients learn of many at once. */
  private static final long WAVE_MS = 1000;

  /** Anti-entropy compares one range in this time. */
  private static final long CHECK_MS = 50;

  /**
   * What the primaries need beside the store.
   *
   * @param table takes commands; one that is lost is proposed again
   * @param isDead whether gossip takes a run for dead
   * @param onLoss called when this node stops being the primary of a virtual node
   */
  public record Context(
      Consumer<TableCommand> table, IntPredicate isDead, Runnable onLoss, Notices notices) {}

  private final Peers peers;
  private final Holdings holdings;
  private final Context context;
  private final Units units;
  private final Steering steering;
  private final Stamps stamps = new Stamps();
  private final @Nullable Primary[] byVnode;
  private final Map<Peer, PeerStream> streams = new LinkedHashMap<>();

  /** Those that have something to decide before the next tick. */
  private final Set<Primary> unsettled = new LinkedHashSet<>();

  private final SortedMap<Integer, Row> toAsk = new TreeMap<>();
  private long seenChanges;
  private long probedMs;
  private long waveMs;
  private long checkedMs;
  private int nextCheck;
  private long allowance;
  private long allowanceMs;

  /**
   * @param snapshots hears what is about to change
   */
  public Primaries(Peers peers, Holdings holdings, Journal snapshots, Context context) {
    this.peers = peers;
    this.holdings = holdings;
    this.context = context;
    byVnode = new Primary[holdings.all().size()];
    units = new Units(peers, holdings, this::of, snapshots);
    steering = new Steering(peers, context.isDead());
  }

  public Units units() {
    return units;
  }

  /** Null where another node is the primary. */
  public @Nullable Primary of(int vnode) {
    return byVnode[vnode];
  }

  public List<Primary> all() {
    return Arrays.stream(byVnode).filter(Objects::nonNull).toList();
  }

  /** How many copies this node is making whole. */
  public long resyncing() {
    return streams.values().stream()
        .flatMap(stream -> stream.followers.values().stream())
        .filter(follower ->
            follower.state != Follower.State.STREAMING && follower.state != Follower.State.UNKNOWN)
        .count();
  }

  // The table.

  /** Follows the newest table. */
  public void tableChanged() {
    List<Integer> begun = new ArrayList<>();
    List<Integer> emptied = new ArrayList<>();
    for (Holding holding : holdings.all()) {
      Row row = peers.table().row(holding.vnode);
      Primary primary = byVnode[holding.vnode];
      if (!row.primary().equals(peers.self()) || holding.epoch > row.epoch()) {
        replaced(holding.vnode);
      } else if (primary == null || primary.epoch() != row.epoch()) {
        (holding.whole || row.epoch() == 1 ? begun : emptied).add(holding.vnode);
        beginEpoch(primary == null ? new Primary(peers, stamps, holding, row) : primary, row);
      } else if (primary.row.version() != row.version()) {
        primary.row = row;
        primary.asked = null;
        primary.nextSet = null;
        primary.count();
      }
      if (peers.rules().has(ClusterBug.COPY_REMOVES) && byVnode[holding.vnode] == null) {
        holdings.store.setOwned(holding.vnode, true);
      }
    }
    holdings.counts.takeovers += begun.size() + emptied.size();
    if (!begun.isEmpty()) {
      context.notices().info("this node is the primary of virtual nodes " + Notices.ranges(begun));
    }
    if (!emptied.isEmpty()) {
      context
          .notices()
          .warn(
              "this node was made the primary of virtual nodes "
                  + Notices.ranges(emptied)
                  + " without having a complete replica of them");
    }
  }

  private void beginEpoch(Primary primary, Row row) {
    Holding holding = primary.holding;
    byVnode[holding.vnode] = primary;
    List.copyOf(primary.followers).forEach(follower -> dismiss(primary, follower));
    primary.row = row;
    primary.asked = null;
    primary.nextSet = null;
    primary.heir = null;
    holding.interrupt();
    holding.primary = null;
    if (!holding.whole && row.inSync().size() == 1) {
      holdings.drop(holding); // Nobody has it any more: it opens empty.
      holdings.end(holding);
    }
    close(primary, holding.promised > row.epoch() || !holding.whole);
    if (!primary.closed) {
      holding.promised = row.epoch();
      units.barrier(primary);
    }
    unsettled.add(primary);
  }

  private void close(Primary primary, boolean is) {
    primary.closed = is;
    holdings.store.setOwned(primary.vnode(), !is);
    if (is) {
      context.onLoss().run();
    }
  }

  /** Another node is the primary, or will be. */
  void replaced(int vnode) {
    Primary primary = byVnode[vnode];
    if (primary != null) {
      byVnode[vnode] = null;
      unsettled.remove(primary);
      List.copyOf(primary.followers).forEach(follower -> dismiss(primary, follower));
      if (primary.last() > primary.committed() && primary.committed() >= primary.barrier) {
        long unsure = primary.last() - primary.committed();
        holdings.counts.unsureUnits += unsure;
        context
            .notices()
            .warn(
                "virtual node "
                    + vnode
                    + " has a new primary; "
                    + unsure
                    + " writes on this node had not reached a quorum and may be lost");
      }
      close(primary, true);
      primary.ended = true;
    }
  }

  /**
   * This node or one of its copies has promised a later epoch: it asks for that epoch for itself.
   */
  void fenced(int vnode) {
    Primary primary = byVnode[vnode];
    if (primary != null && primary.holding.promised > primary.epoch() && !primary.closed) {
      close(primary, true);
      unsettled.add(primary);
    }
  }

  private void dismiss(Primary primary, Follower follower) {
    primary.followers.remove(follower);
    PeerStream stream = requireNonNull(streams.get(follower.peer));
    stream.followers.remove(primary);
    if (stream.followers.isEmpty()) {
      streams.remove(follower.peer);
    }
  }

  // News of copies.

  /** What was under way to a peer is lost. */
  void reset(Peer peer) {
    PeerStream stream = streams.get(peer);
    if (stream != null) {
      stream
          .followers
          .values()
          .forEach(follower -> follower.become(Follower.State.UNKNOWN, stamps.last()));
      stream.toProbe.addAll(stream.followers.keySet());
    }
  }

  /** Takes a frame of acknowledgements. */
  public void acknowledged(Peer from, Message.Acknowledgements report) {
    PeerStream stream = streams.get(from);
    if (stream == null) {
      return;
    }
    long excess = report.excessBytes();
    stream.pastReserve = report.pastReserve();
    long stamp = 0;
    List<Acknowledgement> unknown = new ArrayList<>();
    for (Acknowledgement news : report.replicas()) {
      Primary primary = byVnode[news.vnode()];
      Follower follower = primary == null ? null : stream.followers.get(primary);
      if (primary != null && follower != null && news.epoch() == primary.epoch()) {
        stamp = Math.max(stamp, news.stamp());
        if (take(primary, follower, news) && !stream.pastReserve) {
          unknown.add(news);
        }
      }
    }
    if (!unknown.isEmpty()) {
      catchUp(stream, unknown);
    }
    if (stamp >= stream.relievedAt) {
      relieve(stream, excess);
    }
  }

  /** Returns whether the news shows what an unknown follower has. */
  private boolean take(Primary primary, Follower follower, Acknowledgement news) {
    if (news.promised() > primary.epoch() && !peers.rules().has(ClusterBug.FENCED_ACKNOWLEDGES)) {
      primary.holding.promised = Math.max(primary.holding.promised, news.promised());
      fenced(primary.vnode());
      return false;
    }
    boolean fromAnswer = peers.rules().has(ClusterBug.LEASE_FROM_THE_ANSWER);
    follower.confirmed =
        Math.max(follower.confirmed, fromAnswer ? stamps.next(peers.now()) : news.stamp());
    boolean isFresh = news.stamp() >= follower.since;
    if (follower.state == Follower.State.STREAMING
        && news.complete()
        && Version.epoch(news.last()) == primary.epoch()) {
      if (news.last() > follower.matched || (isFresh && news.agrees())) {
        follower.soundMs = peers.now();
      }
      follower.matched = Math.max(follower.matched, news.last());
      if (isFresh && news.agrees() && !follower.inStep) {
        follower.inStep = true;
        unsettled.add(primary);
      }
    }
    primary.count();
    if (primary.nextSet != null || primary.heir != null) {
      unsettled.add(primary);
    }
    if (isFresh && follower.expected(primary.last()) != Follower.NO_TOKEN && !news.agrees()) {
      follower.become(Follower.State.UNKNOWN, stamps.last());
      return false;
    }
    return isFresh && follower.state == Follower.State.UNKNOWN && !primary.isClosed();
  }

  /** Sends copies what they lack from the backlog; those that it does not reach need a resync. */
  private void catchUp(PeerStream stream, List<Acknowledgement> copies) {
    long[] reached = new long[byVnode.length];
    copies.forEach(news -> reached[news.vnode()] = news.complete() ? news.last() : 0);
    if (copies.stream()
        .anyMatch(news -> news.complete() && news.last() != holdings.of(news.vnode()).last)) {
      holdings.backlog.send(reached, stream.peer.stream());
    }
    for (Acknowledgement news : copies) {
      Primary primary = requireNonNull(byVnode[news.vnode()]);
      boolean has = reached[news.vnode()] == primary.last();
      requireNonNull(stream.followers.get(primary))
          .become(has ? Follower.State.STREAMING : Follower.State.BEHIND, stamps.last());
      if (has) {
        holdings.counts.catchUps++;
        stream.toProbe.add(primary);
      } else {
        stream.hasResyncs = true;
        unsettled.add(primary);
      }
    }
  }

  /** A copy never evicts, so its primaries do that for it; where they cannot, they are full. */
  private void relieve(PeerStream stream, long excess) {
    boolean full = excess > 0 && !holdings.store.evictBytes(excess);
    if (full != stream.full) {
      stream.full = full;
      stream.followers.values().forEach(follower -> follower.full = full);
    }
    if (excess > 0 && !full) {
      units.commit();
      stream.relievedAt = stamps.last() + 1;
      stream.toProbe.add(stream.followers.keySet().iterator().next());
    }
  }

  /** Takes the checksums of a copy, and begins its resync. */
  void compared(Peer from, int vnode, WireReader message) {
    Primary primary = byVnode[vnode];
    Follower follower = primary == null ? null : primary.follower(from.member());
    long token = message.fixed();
    if (primary != null
        && follower != null
        && follower.state == Follower.State.COMPARING
        && follower.token == token) {
      from.stream().begin(StreamMessages.BEGIN).number(vnode).fixed(token).fixed(primary.last());
      from.stream().end();
      follower.become(Follower.State.RESYNCING, stamps.last());
      long[] sums = RangeSums.read(message, holdings.store.ranges());
      follower.resync = new Resync(holdings.store, from.stream(), primary.holding, sums);
    }
  }

  /** A node has a copy that nobody streams to; it may drop that once the set is complete. */
  public void offered(Peer from, int vnode) {
    Primary primary = byVnode[vnode];
    if (primary != null
        && primary.serves()
        && primary.follower(from.member()) == null
        && !from.isLost()
        && primary.row.inSync().containsAll(steering.wanted(primary))) {
      Link link = from.stream();
      link.begin(StreamMessages.PROBE)
          .number(stamps.next(peers.now()))
          .number(vnode)
          .number(primary.epoch())
          .fixed(Follower.NO_TOKEN);
      link.end();
      link.begin(StreamMessages.DROP).number(vnode);
      link.end();
    }
  }

  // Reads with QUORUM.

  /** Begins a round of probes; returns the stamp that a quorum must answer. */
  public long round(Primary primary) {
    primary.followers.forEach(
        follower -> requireNonNull(streams.get(follower.peer)).toProbe.add(primary));
    long stamp = stamps.next(peers.now());
    primary.count(); // A primary without copies is its own quorum.
    return stamp;
  }

  /** Read repair: lets the copies compare the version of a key with this node's. */
  public void verify(Primary primary, int database, View key) {
    long version = holdings.store.version(database, key);
    toStreaming(
        primary,
        StreamMessages.VERIFY,
        out -> out.number(database).bytes(key.array(), key.offset(), key.length()).fixed(version));
  }

  private static void toStreaming(Primary primary, int kind, Consumer<Wire> body) {
    for (Follower follower : primary.followers) {
      if (follower.state == Follower.State.STREAMING) {
        body.accept(
            follower.peer.stream().begin(kind).number(primary.vnode()).fixed(primary.last()));
        follower.peer.stream().end();
      }
    }
  }

  // Time.

  public void tick() {
    long now = peers.now();
    streams.keySet().forEach(Peer::need);
    if (now - probedMs >= peers.rules().heartbeatMs()) {
      probedMs = now;
      streams.values().forEach(stream -> stream.toProbe.addAll(stream.followers.keySet()));
      unsettled.addAll(all());
    }
    long perSecond = peers.rules().moveBytesPerSecond();
    allowance =
        Math.min(perSecond / 10, allowance + perSecond * Math.min(now - allowanceMs, 1000) / 1000);
    allowanceMs = now;
    if (now - checkedMs >= CHECK_MS) {
      checkedMs = now;
      checkNextRange();
    }
  }

  /** Anti-entropy: the copies compute the same checksum at the same place of the stream. */
  private void checkNextRange() {
    for (int i = 0; i < byVnode.length; i++) {
      int range = nextCheck / byVnode.length;
      Primary primary = byVnode[nextCheck % byVnode.length];
      nextCheck = (nextCheck + 1) % Slots.COUNT;
      if (primary != null && primary.serves() && !primary.followers.isEmpty()) {
        long sum = RangeSums.ofValues(holdings.store, primary.vnode(), range);
        toStreaming(primary, StreamMessages.CHECK, out -> out.number(range).fixed(sum));
        return;
      }
    }
  }

  /** Decides what is due, and writes it to the streams. */
  public void flush() {
    units.commit();
    if (seenChanges != peers.changes()) {
      seenChanges = peers.changes();
      unsettled.addAll(all());
    }
    if (!unsettled.isEmpty()) {
      RingNode self = peers.table().running(peers.self());
      boolean isWave =
          peers.now() - waveMs >= WAVE_MS
              || (self != null && self.state() == RingNode.State.STOPPING);
      unsettled.forEach(primary -> steer(primary, isWave));
      unsettled.clear();
    }
    for (PeerStream stream : streams.values()) {
      allowance -= stream.resync(allowance);
      stream.probe(peers.now());
    }
    if (!toAsk.isEmpty()) {
      context.table().accept(new TableCommand.SetRows(new TreeMap<>(toAsk)));
      toAsk.clear();
    }
  }

  private void steer(Primary primary, boolean isWave) {
    Row asked = primary.asked;
    if (asked != null) {
      if (peers.now() - primary.askedMs >= peers.rules().heartbeatMs()) {
        ask(primary, asked);
      }
      primary.count();
      return;
    }
    if (primary.closed || Version.position(primary.last()) >= Version.LATE_POSITION) {
      renew(primary);
      return;
    }
    List<Member> wanted = steering.wanted(primary);
    keepFollowers(primary, wanted);
    List<Member> next = steering.nextSet(primary, wanted);
    if (!Objects.equals(next, primary.nextSet)) {
      primary.nextSet = next;
      primary.nextNeeds = Math.max(primary.committed(), primary.barrier);
    }
    primary.count();
    if (next == null) {
      handOver(primary, steering.heir(primary, wanted), isWave);
      return;
    }
    primary.heir = null;
    if (primary.reached(next, Row.quorum(next), false) >= primary.nextNeeds) {
      ask(primary, primary.row.withSet(next));
    }
  }

  /** As long as the row names this node, it has all that was acknowledged. */
  private void renew(Primary primary) {
    if (primary.holding.whole) {
      close(primary, true);
      Row row = primary.row;
      ask(
          primary,
          new Row(
              row.version() + 1,
              Math.max(row.epoch() + 1, primary.holding.promised),
              row.primary(),
              row.inSync()));
    }
  }

  private void keepFollowers(Primary primary, List<Member> wanted) {
    for (Follower follower : List.copyOf(primary.followers)) {
      Member member = follower.peer.member();
      if (peers.of(member) == null
          || !(wanted.contains(member) || primary.row.inSync().contains(member))) {
        dismiss(primary, follower);
      }
    }
    for (List<Member> some : List.of(primary.row.inSync(), wanted)) {
      for (Member member : some) {
        Peer peer = peers.of(member);
        if (peer != null && !peer.isSelf() && primary.follower(member) == null) {
          PeerStream stream =
              streams.computeIfAbsent(peer, _ -> new PeerStream(peer, holdings, stamps));
          Follower follower = new Follower(peer, stamps.last() + 1, peers.now());
          follower.full = stream.full;
          primary.followers.add(follower);
          stream.followers.put(primary, follower);
          stream.toProbe.add(primary);
        }
      }
    }
  }

  /**
   * Holds new requests, waits until the heir has everything, and asks the table. From then on the
   * epoch is closed: no time limit opens it again.
   */
  private void handOver(Primary primary, @Nullable Member heir, boolean isWave) {
    if (heir == null || !heir.equals(primary.heir)) {
      primary.heir = isWave ? heir : null;
      primary.heirSinceMs = peers.now();
      waveMs = primary.heir == null ? waveMs : peers.now();
    }
    Member chosen = primary.heir;
    if (chosen == null) {
      return;
    }
    if (requireNonNull(primary.follower(chosen)).matched == primary.last()
        && primary.committed() == primary.last()) {
      close(primary, true);
      holdings.counts.handovers++;
      ask(primary, primary.row.withPrimary(chosen));
    } else if (peers.now() - primary.heirSinceMs > peers.rules().timeoutMs()) {
      primary.heir = null;
    }
  }

  private void ask(Primary primary, Row row) {
    primary.asked = row;
    primary.askedMs = peers.now();
    toAsk.put(primary.vnode(), row);
  }
}
