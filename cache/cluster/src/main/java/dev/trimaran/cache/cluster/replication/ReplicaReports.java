package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the reports of this node's replicas: their progress and excess memory to the primaries,
 * unreachable primaries to the controller, disk problems to all nodes, and offers to drop replicas
 * that are no longer used.
 */
final class ReplicaReports {

  /** Dropping a replica blocks the event loop briefly, so only a few are offered at a time. */
  private static final int MAX_OFFERS = 16;

  private static final int MISSING_REPORTS_PER_HEARTBEAT = 5;

  private final Peers peers;
  private final ReplicaStore replicas;
  private final ShardStore store;
  private final ReplicaSaves saves;
  private final Map<Peer, BitSet> toAcknowledge = new LinkedHashMap<>();
  private long reportedMissingMs;
  private long offeredMs;
  private long reportedDiskMs;

  ReplicaReports(Peers peers, ReplicaStore replicas, ReplicaSaves saves) {
    this.saves = saves;
    this.peers = peers;
    this.replicas = replicas;
    store = replicas.store;
  }

  /** Includes a replica in the next acknowledgement to its primary. */
  void acknowledge(Peer primary, Replica replica) {
    toAcknowledge.computeIfAbsent(primary, _ -> new BitSet(Slots.SHARDED)).set(replica.shard());
  }

  /**
   * Sends the acknowledgements. A replica never evicts, so if this node is above its memory limit,
   * each primary, including this node, evicts in proportion to its number of keys here.
   */
  void sendAcknowledgements() {
    if (toAcknowledge.isEmpty()) {
      return;
    }
    long excess = store.excessBytes();
    long keys = excess == 0 ? 1 : Math.max(1, store.count());
    toAcknowledge.forEach((primary, shards) -> {
      long share = excess == 0 ? 0 : (long) Math.ceil((double) excess * keysOf(primary) / keys);
      List<Acknowledgement> progress = new ArrayList<>(shards.cardinality());
      for (int shard = shards.nextSetBit(0); shard >= 0; shard = shards.nextSetBit(shard + 1)) {
        Replica replica = replicas.of(shard);
        if (replica.primary() == primary) {
          progress.add(saves.acknowledgement(replica));
        }
      }
      primary.send(
          Bus.Channel.ACKNOWLEDGEMENTS,
          new Message.Acknowledgements(
              share, store.isFarOverLimit(), progress, replicas.storage.diskState()));
    });
    toAcknowledge.clear();
    if (excess > 0) {
      store.evictBytes((long) ((double) excess * store.ownedCount() / keys));
    }
  }

  private long keysOf(Peer primary) {
    return replicas.all().stream()
        .filter(replica -> replica.primary() == primary)
        .mapToLong(replica -> store.count(replica.shard()))
        .sum();
  }

  void tick() {
    reportMissing(peers.table().rows());
    DiskState disk = replicas.storage.diskState();
    if (disk != DiskState.WRITABLE) {
      // The stale replicas stay. Without them a snapshot might succeed, and the node would
      // receive its share again only to fail again.
      reportDisk(disk);
    } else if (peers.hasJoined() && peers.now() - offeredMs >= peers.rules().timeoutMs()) {
      offeredMs = peers.now();
      offerUnused();
    }
  }

  private void reportDisk(DiskState disk) {
    if (peers.now() - reportedDiskMs >= peers.rules().heartbeatMs()) {
      reportedDiskMs = peers.now();
      peers.all().forEach(peer -> peer.send(new Message.DiskReport(disk)));
    }
  }

  /** Asks for a failover where the primary is unreachable, or is this node and is incomplete. */
  private void reportMissing(List<Row> rows) {
    List<Message.MissingPrimary> missing = new ArrayList<>();
    for (int shard = 0; shard < rows.size(); shard++) {
      Peer primary = peers.isInSync(shard) ? peers.primaryOf(shard) : null;
      if (primary != null) {
        primary.need();
        if (primary.isSelf() ? !replicas.of(shard).isComplete() : primary.isLost()) {
          missing.add(new Message.MissingPrimary(shard, rows.get(shard).version()));
        }
      }
    }
    long intervalMs = peers.rules().heartbeatMs() / MISSING_REPORTS_PER_HEARTBEAT;
    if (!missing.isEmpty() && peers.now() - reportedMissingMs >= intervalMs) {
      reportedMissingMs = peers.now();
      for (Peer voter : peers.all()) {
        if (voter.facts().voter()) {
          voter.send(new Message.Missing(missing));
        }
      }
    }
  }

  private void offerUnused() {
    int left = MAX_OFFERS;
    for (Replica replica : replicas.all()) {
      Peer primary = peers.primaryOf(replica.shard());
      boolean isUnused =
          replica.last() != 0
              && !peers.isInSync(replica.shard())
              && peers.now() - replica.probedMs() > peers.rules().requestTimeoutMs()
              && !ReplicaSaves.isAnyUnsaved(peers, peers.table().row(replica.shard()).inSync());
      if (isUnused && primary != null && !primary.isLost() && left-- > 0) {
        primary.send(new Message.Unused(replica.shard()));
      }
    }
  }
}
