package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The shards whose primary is this node. This class starts and ends a {@link Primary} as the
 * ownership table changes, and passes all other inputs on:
 *
 * <ul>
 *   <li>{@link ReplicaStreams} processes acknowledgements and drives resyncs;
 *   <li>{@link Redundancy} decides where replicas should be;
 *   <li>{@link Reconfiguration} changes in-sync replica sets and hands the role over;
 *   <li>{@link AntiEntropy} verifies that replicas equal their primary.
 * </ul>
 */
public final class Primaries {

  /**
   * The connections to the rest of the node.
   *
   * @param table proposes a command to the ownership table; the command may be lost
   * @param isDead tests whether gossip considers the incarnation with this run ID dead
   * @param onLoss called when this node stops serving a shard
   */
  public record Context(
      Consumer<TableCommand> table, IntPredicate isDead, Runnable onLoss, Notices notices) {}

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final Notices notices;
  private final Stamps stamps = new Stamps();
  private final @Nullable Primary[] byShard;
  private final Units units;
  private final ReplicaStreams streams;
  private final Redundancy redundancy;
  private final Reconfiguration reconfiguration;
  private final AntiEntropy antiEntropy;

  /** The primaries that take a reconfiguration step in the next flush. */
  private final Set<Primary> toReconsider = new LinkedHashSet<>();

  private long seenChanges;
  private long heartbeatMs;

  /**
   * @param snapshots is notified before each change
   */
  public Primaries(Peers peers, ReplicaStore replicaStore, Journal snapshots, Context context) {
    this.peers = peers;
    this.replicaStore = replicaStore;
    notices = context.notices();
    byShard = new Primary[Slots.SHARDED];
    units = new Units(peers, replicaStore, this::of, snapshots);
    streams = new ReplicaStreams(peers, replicaStore, stamps, this);
    redundancy = new Redundancy(peers, replicaStore, context.isDead(), notices);
    reconfiguration = new Reconfiguration(peers, replicaStore, context, streams, redundancy);
    antiEntropy = new AntiEntropy(replicaStore.store, this);
  }

  public Units units() {
    return units;
  }

  public Redundancy redundancy() {
    return redundancy;
  }

  /** Returns null if another node is the primary of the shard. */
  public @Nullable Primary of(int shard) {
    return byShard[shard];
  }

  public List<Primary> all() {
    return Arrays.stream(byShard).filter(Objects::nonNull).toList();
  }

  /** Returns the number of replicas that this node is resyncing or is about to resync. */
  public long resyncing() {
    return streams.resyncing();
  }

  // Roles.

  /** Starts and ends primaries according to the newest table. */
  public void tableChanged() {
    redundancy.tableChanged();
    List<Integer> started = new ArrayList<>();
    List<Integer> incomplete = new ArrayList<>();
    for (Replica replica : replicaStore.all()) {
      Row row = peers.table().row(replica.shard());
      Primary primary = byShard[replica.shard()];
      if (!row.primary().equals(peers.self()) || replica.epoch() > row.epoch()) {
        replaced(replica.shard());
      } else if (primary == null || primary.epoch() != row.epoch()) {
        (replica.isComplete() || row.epoch() == 1 ? started : incomplete).add(replica.shard());
        beginEpoch(
            primary == null
                ? new Primary(peers, stamps, replicaStore.storage, replica, row)
                : primary,
            row);
      } else if (primary.row().version() != row.version()) {
        primary.rowChanged(row);
      }
      if (peers.rules().has(ClusterBug.REPLICA_REMOVES) && byShard[replica.shard()] == null) {
        replicaStore.store.setOwned(replica.shard(), true);
      }
    }
    replicaStore.counts.takeovers += started.size() + incomplete.size();
    if (!started.isEmpty()) {
      notices.info("this node is the primary of shards " + Notices.ranges(started));
    }
    if (!incomplete.isEmpty()) {
      notices.warn(
          "this node was made the primary of shards "
              + Notices.ranges(incomplete)
              + " without having a complete replica of them");
    }
  }

  private void beginEpoch(Primary primary, Row row) {
    Replica replica = primary.localReplica();
    byShard[replica.shard()] = primary;
    streams.removeAll(primary);
    primary.beginEpoch(row);
    replica.becomePrimary();
    if (!replica.isComplete() && row.inSync().size() == 1) {
      replicaStore.drop(replica); // No complete replica remains, so the shard opens empty.
      replicaStore.end(replica);
    }
    if (replica.promised() > row.epoch() || !replica.isComplete()) {
      reconfiguration.close(primary, Primary.State.FENCED);
    } else {
      replicaStore.store.setOwned(replica.shard(), true);
      replica.promise(row.epoch());
      units.barrier(primary);
    }
    reconsider(primary);
  }

  /**
   * Ends this node's role, because another node is the primary or is about to be, or because the
   * shard is being divided.
   */
  public void replaced(int shard) {
    Primary primary = byShard[shard];
    if (primary == null) {
      return;
    }
    byShard[shard] = null;
    toReconsider.remove(primary);
    streams.removeAll(primary);
    redundancy.forget(shard);
    if (primary.last() > primary.committed() && primary.committed() >= primary.barrier()) {
      long uncommitted = primary.last() - primary.committed();
      replicaStore.counts.unsureUnits += uncommitted;
      notices.warn(
          "shard "
              + shard
              + " has a new primary; "
              + uncommitted
              + " writes on this node had not reached a quorum and may be lost");
    }
    reconfiguration.close(primary, Primary.State.ENDED);
  }

  /** Closes the epoch if this node or one of its replicas has promised a later epoch. */
  void fenced(int shard) {
    Primary primary = byShard[shard];
    if (primary != null
        && primary.localReplica().promised() > primary.epoch()
        && !primary.isClosed()) {
      reconfiguration.close(primary, Primary.State.FENCED);
      reconsider(primary);
    }
  }

  /** Starts to convert an unsharded cluster, if this node is its primary. */
  public void convert(Message.Convert request) {
    Primary primary = byShard[0];
    if (primary != null && request.lastRun() == peers.table().lastRun()) {
      reconfiguration.requestConversion(request);
      reconsider(primary);
    }
  }

  /** Schedules a reconfiguration step. */
  void reconsider(Primary primary) {
    peers.markBusy();
    toReconsider.add(primary);
  }

  // Messages from replicas.

  /** Handles the loss of all messages that were in flight to a peer. */
  void reset(Peer peer) {
    streams.reset(peer);
  }

  public void acknowledged(Peer from, Message.Acknowledgements report) {
    streams.acknowledged(from, report);
  }

  /** Starts the resync of a replica that has sent its checksums. */
  void compared(Peer from, StreamMessage.Checksums message) {
    int shard = message.shard();
    Primary primary = byShard[shard];
    if (primary != null) {
      streams.compared(from, primary, message);
    }
  }

  /** Handles a peer's offer to drop a stale replica. */
  public void offered(Peer from, int shard) {
    Primary primary = byShard[shard];
    if (primary != null) {
      reconfiguration.offered(primary, from);
    }
  }

  /** Records for which replicas a peer has memory. */
  public void decided(Peer from, Message.ReplicaDecisions message) {
    for (Message.ReplicaDecision each : message.decisions()) {
      Primary primary = byShard[each.shard()];
      if (primary != null
          && redundancy.admissions().decided(each.shard(), from.member(), each.verdict())) {
        reconsider(primary);
      }
    }
  }

  /** Stops rejecting writes on behalf of a peer whose memory limit was raised. */
  public void limitRaised(Peer from) {
    streams.limitRaised(from);
  }

  // Reads at level QUORUM.

  /** Starts a round of probes, and returns the stamp that a quorum must answer. */
  public long round(Primary primary) {
    primary.replicas().forEach(replica -> replica.stream().toProbe.add(primary));
    long stamp = stamps.next(peers.now());
    primary.updateQuorum(); // A primary without replicas is its own quorum.
    return stamp;
  }

  /** Read repair: lets the replicas compare their version of a key with this node's. */
  public void verify(Primary primary, int database, View key) {
    antiEntropy.verify(primary, database, key);
  }

  // Time.

  public void tick() {
    if (peers.isIdle() || peers.now() >= nextHeartbeatMs()) {
      toReconsider.addAll(all());
    }
    probe();
    redundancy.tick();
  }

  /**
   * Sends the probes and checksums that are due, which is all that an idle node needs of a tick.
   */
  public void probe() {
    streams.tick();
    if (peers.now() >= nextHeartbeatMs()) {
      heartbeatMs = peers.now();
      streams.probeAll();
      for (Primary primary : byShard) {
        if (primary != null && primary.replicas().isEmpty()) {
          primary.updateQuorum(); // No acknowledgement renews this lease.
        }
      }
    }
    antiEntropy.tick(peers.now(), peers.isIdle());
  }

  public long nextHeartbeatMs() {
    return heartbeatMs + peers.rules().heartbeatMs();
  }

  /**
   * Returns whether every primary serves with healthy replicas, and no replica waits to be dropped.
   */
  public boolean isSettled() {
    for (Primary primary : byShard) {
      if (primary != null && !primary.isSettled()) {
        return false;
      }
    }
    return redundancy.isSettled();
  }

  /** Takes the steps that are due, and writes their messages to the streams. */
  public void flush() {
    units.commit();
    if (redundancy.pollLimitRaised()) {
      streams.ownLimitRaised();
    }
    if (seenChanges != peers.changes()) {
      seenChanges = peers.changes();
      toReconsider.addAll(all());
    }
    if (!toReconsider.isEmpty()) {
      reconfiguration.step(toReconsider);
      toReconsider.clear();
    }
    streams.flush();
  }

  /** See {@link Storage#syncBarrier}. */
  public @Nullable BooleanSupplier syncBarrier() {
    return replicaStore.storage.syncBarrier();
  }
}
