package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** This node as a copy: takes streams, acknowledges them, answers fences, and misses primaries. */
public final class Copies implements Link.Listener {

  /** Entries whose checksums are computed in one turn of the loop. */
  private static final int SUMMED_AT_ONCE = 50_000;

  /** Unused virtual nodes that are offered at a time; dropping one takes the loop a moment. */
  private static final int OFFERED_AT_ONCE = 16;

  private final Peers peers;
  private final Holdings holdings;
  private final Primaries primaries;
  private final Notices notices;
  private final VNodeStore store;
  private final Map<Peer, BitSet> toAcknowledge = new LinkedHashMap<>();
  private final Set<Holding> summing = new LinkedHashSet<>();
  private boolean loading = true;
  private long missedMs;
  private long offeredMs;

  public Copies(Peers peers, Holdings holdings, Primaries primaries, Notices notices) {
    this.peers = peers;
    this.holdings = holdings;
    this.primaries = primaries;
    this.notices = notices;
    store = holdings.store;
  }

  /** The files are read: from now on this node takes streams, and reports what it has. */
  public void loaded() {
    loading = false;
  }

  @Override
  public void received(Peer from, WireReader message) {
    int kind = message.small();
    if (loading) {
      return;
    }
    if (kind == StreamMessages.PROBE) {
      probed(from, message);
      return;
    }
    Holding copy = holdings.of(message.small());
    if (kind == StreamMessages.SUMS) {
      primaries.compared(from, copy.vnode, message);
    } else if (copy.primary == from && keepsPromise(copy, copy.epoch)) {
      try {
        follow(kind, copy, message);
      } catch (CommandException refused) {
        holdings.counts.failedEffects++;
        notices.warn(
            "dropping the local replica of virtual node "
                + copy.vnode
                + " for a resync, because a replicated write failed: "
                + refused.text());
        holdings.drop(copy);
      }
      acknowledge(from, copy);
    }
  }

  private boolean keepsPromise(Holding copy, int epoch) {
    return epoch >= copy.promised || peers.rules().has(ClusterBug.FENCED_ACKNOWLEDGES);
  }

  private void acknowledge(Peer to, Holding copy) {
    toAcknowledge.computeIfAbsent(to, _ -> new BitSet()).set(copy.vnode);
  }

  private void probed(Peer from, WireReader probe) {
    long stamp = probe.number();
    while (probe.hasMore()) {
      Holding copy = holdings.of(probe.small());
      int epoch = probe.small();
      long token = probe.fixed();
      if (epoch < copy.epoch || !keepsPromise(copy, epoch)) {
        Acknowledgement refusal =
            new Acknowledgement(copy.vnode, epoch, copy.promised, 0, false, 0, false);
        from.send(new Message.Acknowledgements(0, false, List.of(refusal)));
        continue;
      }
      if (copy.primary != from || copy.epoch != epoch) {
        primaries.replaced(copy.vnode);
        copy.interrupt();
        copy.primary = from;
        copy.epoch = epoch;
        copy.promised = epoch;
      }
      if (token == ReplicaProgress.NO_TOKEN) {
        copy.interrupt();
      }
      RangeSums sums = copy.sums;
      copy.agrees =
          token < 0 ? sums != null && sums.token == token : copy.takesUnits() && copy.last == token;
      copy.stamp = stamp;
      copy.probedMs = peers.now();
      acknowledge(from, copy);
    }
  }

  private void follow(int kind, Holding copy, WireReader message) {
    boolean isResynced = copy.resyncFrom != 0;
    switch (kind) {
      case StreamMessages.UNIT, StreamMessages.ENTRY -> {
        if (store.isFarOverLimit() && isResynced) {
          copy.interrupt();
        } else if (kind == StreamMessages.UNIT
            ? copy.takesUnits() && !store.isFarOverLimit()
            : isResynced) {
          holdings.take(message);
        }
      }
      case StreamMessages.COMPARE -> compare(copy, message.fixed());
      case StreamMessages.BEGIN -> beginResync(copy, message.fixed(), message.fixed());
      case StreamMessages.CLEAR -> {
        long from = copy.resyncFrom;
        if (isResynced) {
          holdings.remove(copy, message.small(), version -> version <= from || version > copy.last);
        }
      }
      case StreamMessages.END -> {
        if (isResynced && message.fixed() == copy.last) {
          holdings.end(copy);
        }
        copy.interrupt();
      }
      case StreamMessages.DROP -> {
        if (!holdings.storage.isTakingSnapshot()) {
          holdings.drop(copy);
        }
      }
      case StreamMessages.CHECK, StreamMessages.VERIFY -> {
        if (message.fixed() == copy.last && copy.whole) {
          verify(kind, copy, message);
        }
      }
      default -> throw new InvariantViolation("unknown replication message kind " + kind);
    }
  }

  private void compare(Holding copy, long token) {
    copy.interrupt();
    if (!holdings.storage.isTakingSnapshot() && !store.isFarOverLimit()) {
      copy.sums = new RangeSums(store, copy.vnode, token);
      summing.add(copy);
    }
  }

  private void beginResync(Holding copy, long token, long version) {
    RangeSums sums = copy.sums;
    if (sums != null && sums.token == token) {
      holdings.begin(copy, version);
      copy.resyncFrom = version;
    }
  }

  /** Anti-entropy and read repair: with sound memory and code neither finds anything. */
  private void verify(int kind, Holding copy, WireReader message) {
    int range;
    if (kind == StreamMessages.CHECK) {
      range = message.small();
      holdings.counts.rangesChecked++;
      if (message.fixed() == RangeSums.ofValues(store, copy.vnode, range)) {
        return;
      }
      holdings.counts.differences++;
    } else {
      int database = message.small();
      View key = message.view(new View());
      if (message.fixed() == store.version(database, key)) {
        return;
      }
      range = store.range(key);
      holdings.counts.readRepairs++;
    }
    notices.warn(
        "the replica of virtual node "
            + copy.vnode
            + " differs from the primary at the same version and will be resynced");
    holdings.begin(copy, copy.last);
    holdings.remove(copy, range, _ -> true);
  }

  @Override
  public void reset(Peer peer) {
    primaries.reset(peer);
    for (Holding copy : holdings.all()) {
      if (copy.primary == peer) {
        copy.interrupt();
      }
    }
  }

  /** Promises to take nothing more of earlier epochs, and reports how far each copy has come. */
  public void fenced(Peer controller, Message.Fence fence) {
    List<Message.FencedReplica> replicas = new ArrayList<>();
    for (Message.NextEpoch next : fence.epochs()) {
      Holding copy = holdings.of(next.vnode());
      copy.promised = Math.max(copy.promised, next.epoch());
      primaries.fenced(copy.vnode);
      replicas.add(new Message.FencedReplica(copy.vnode, next.rowVersion(), copy.whole, copy.last));
    }
    controller.send(new Message.Fenced(loading, replicas));
  }

  /** Whether {@link #flush} has more to do. */
  public boolean isBusy() {
    return !summing.isEmpty();
  }

  /** Sends checksums and acknowledgements. */
  public void flush() {
    sum();
    if (toAcknowledge.isEmpty()) {
      return;
    }
    long excess = store.excessBytes();
    long keys = excess == 0 ? 1 : Math.max(1, store.count());
    toAcknowledge.forEach((peer, vnodes) -> {
      // Each primary gives up its share of what is too much here.
      long theirs =
          excess == 0
              ? 0
              : holdings.all().stream()
                  .filter(copy -> copy.primary == peer)
                  .mapToLong(copy -> store.count(copy.vnode))
                  .sum();
      List<Acknowledgement> replicas =
          vnodes.stream()
              .mapToObj(holdings::of)
              .filter(copy -> copy.primary == peer)
              .map(Copies::progress)
              .toList();
      long share = (long) Math.ceil((double) excess * theirs / keys);
      peer.send(
          Bus.Channel.ACKNOWLEDGEMENTS,
          new Message.Acknowledgements(share, store.isFarOverLimit(), replicas));
    });
    toAcknowledge.clear();
    if (excess > 0) {
      store.evictBytes((long) ((double) excess * store.ownedCount() / keys));
    }
  }

  private static Acknowledgement progress(Holding copy) {
    return new Acknowledgement(
        copy.vnode, copy.epoch, copy.promised, copy.last, copy.whole, copy.stamp, copy.agrees);
  }

  private void sum() {
    long left = SUMMED_AT_ONCE;
    while (left > 0 && !summing.isEmpty()) {
      Holding copy = summing.iterator().next();
      RangeSums sums = copy.sums;
      Peer primary = copy.primary;
      if (sums != null && primary != null) {
        left = sums.advance(left);
        if (!sums.isComplete()) {
          return;
        }
        sums.writeTo(
            primary.stream().begin(StreamMessages.SUMS).number(copy.vnode).fixed(sums.token));
        primary.stream().end();
      }
      summing.remove(copy);
    }
  }

  /** Reports primaries that are lost to the controller, and offers to drop what nobody needs. */
  public void tick() {
    Set<Integer> missing = new TreeSet<>();
    List<Row> rows = peers.table().rows();
    for (int vnode = 0; vnode < rows.size() && !loading; vnode++) {
      Row row = rows.get(vnode);
      Peer primary = row.inSync().contains(peers.self()) ? peers.of(row.primary()) : null;
      if (primary != null) {
        primary.need();
        if (primary.isSelf() ? !holdings.of(vnode).whole : primary.isLost()) {
          missing.add(vnode);
        }
      }
    }
    if (!missing.isEmpty() && peers.now() - missedMs >= peers.rules().heartbeatMs() / 5) {
      missedMs = peers.now();
      for (Peer voter : peers.all()) {
        if (voter.facts().voter()) {
          voter.send(
              new Message.Missing(
                  missing.stream()
                      .map(vnode -> new Message.MissingPrimary(vnode, rows.get(vnode).version()))
                      .toList()));
        }
      }
    }
    if (!loading && peers.hasJoined() && peers.now() - offeredMs >= peers.rules().timeoutMs()) {
      offeredMs = peers.now();
      offerUnused(rows);
    }
  }

  private void offerUnused(List<Row> rows) {
    int left = OFFERED_AT_ONCE;
    for (Holding copy : holdings.all()) {
      Row row = rows.get(copy.vnode);
      Peer primary = peers.of(row.primary());
      boolean isUnused =
          copy.last != 0
              && !row.inSync().contains(peers.self())
              && peers.now() - copy.probedMs > peers.rules().patienceMs();
      if (isUnused && primary != null && !primary.isLost() && left-- > 0) {
        primary.send(new Message.Unused(copy.vnode));
      }
    }
  }
}
