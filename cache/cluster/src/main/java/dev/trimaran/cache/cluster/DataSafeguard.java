package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.replication.Replica;
import dev.trimaran.cache.cluster.replication.ReplicaStore;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.FailoverRecords.Abandoned;
import dev.trimaran.cache.cluster.table.FailoverRecords.Mark;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node's own part in protecting the only copy of a shard.
 *
 * <ol>
 *   <li>The node records in the table what it keeps on disk. Otherwise a failover would wait
 *       indefinitely for a node that cannot have data, or trust files that may lag.
 *   <li>If the cluster has continued without writes that this node has, the node sets its files
 *       aside. Otherwise the next resync would erase the only copy of those writes.
 *   <li>If a shard reopens from files that may have lagged behind, the node warns. No other node
 *       knows how this node's previous process ended. The node stores that doubt across restarts,
 *       until no in-sync replica set names an earlier incarnation of it.
 *   <li>A node that has discarded damaged files acts as if it were down, until no in-sync replica
 *       set names an earlier incarnation of it. Otherwise it would report empty replicas, and a
 *       shard whose other replicas are damaged too would reopen empty without an operator's
 *       decision.
 * </ol>
 */
final class DataSafeguard {

  /** The number of failure timeouts between two warnings that the node is waiting (rule 4). */
  private static final int WARNING_TIMEOUTS = 30;

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final ShardStore store;
  private final DataFiles files;
  private final BooleanSupplier hasUnsavedReplicas;
  private final Notices notices;
  private final Consumer<TableCommand> proposals;

  /** The replicas from lagging files that have not been in an in-sync replica set since. */
  private final BitSet unverified = new BitSet();

  /** The rows, by shard, that still name an incarnation whose files may have lagged. */
  private final Map<Integer, Row> inherited = new TreeMap<>();

  /** The entries that this node has acted on, and that the table still contains. */
  private Set<Abandoned> processed = Set.of();

  /** The time of the next warning of rule 4, or 0 if the node has not begun to wait. */
  private long warnAtMs;

  DataSafeguard(
      ClusterNode node,
      Peers peers,
      DataFiles files,
      Notices notices,
      Consumer<TableCommand> proposals) {
    replicaStore = node.replicaStore();
    hasUnsavedReplicas = node::hasUnsavedReplicas;
    store = node.parts().store().shards();
    this.peers = peers;
    this.files = files;
    this.notices = notices;
    this.proposals = proposals;
  }

  /** Returns whether the node must neither answer fences nor be admitted yet (rule 4). */
  boolean isWithheld() {
    return files.discardedFiles() != null;
  }

  /** Ends the wait of rule 4 if possible. The table must list this incarnation. */
  void releaseDiscardedFiles() {
    String directory = files.discardedFiles();
    if (directory == null) {
      return;
    }
    List<Integer> needed =
        IntStream.range(0, peers.table().rows().size())
            .filter(shard ->
                peers.table().row(shard).inSync().stream()
                    .anyMatch(member -> member.node().equals(peers.self().node())))
            .boxed()
            .toList();
    long intervalMs = WARNING_TIMEOUTS * peers.rules().timeoutMs();
    if (needed.isEmpty()) {
      notices.info("other nodes have the keys of this node's damaged files; deleting " + directory);
      files.deleteDiscardedFiles();
    } else if (warnAtMs == 0) {
      warnAtMs = peers.now() + intervalMs;
    } else if (peers.now() >= warnAtMs) {
      warnAtMs = peers.now() + intervalMs;
      notices.warn(
          "this node cannot repair itself, because no other node with a current replica of"
              + " shards "
              + Notices.ranges(needed)
              + " is available. Its damaged files are in "
              + directory
              + " and will not be deleted. Start the other nodes. To continue without those keys"
              + " instead, move that directory away and restart this node");
    }
  }

  /** Called once, when the node's loaded data has become part of the cluster. */
  void admitted() {
    for (int shard = 0; shard < store.slots().shards() && !files.wereCurrentAtStart(); shard++) {
      Replica replica = replicaStore.of(shard);
      unverified.set(shard, replica.isComplete() && replica.last() > ReplicaStore.OWN_DATA);
      inherited.put(shard, Row.FIRST);
    }
  }

  /** Must see each new table before the replicas and primaries do. */
  void tableChanged() {
    setAsideAbandonedData();
    warnOfLaggingFiles();
    followInheritedRows();
  }

  /** Proposes the updates that the table still lacks. Called periodically. */
  void updateTable() {
    TableCommand update =
        FailoverRecords.report(peers.table(), peers.self(), marks(), peers.rules().minCopies());
    if (update == null && !processed.isEmpty()) {
      update = FailoverRecords.removeAbandoned(peers.table(), peers.self().node(), processed);
    }
    if (update != null) {
      proposals.accept(update);
    }
  }

  private Set<Mark> marks() {
    if (!files.mayHaveData()) {
      return Set.of(Mark.DISKLESS);
    }
    Set<Mark> marks = EnumSet.noneOf(Mark.class);
    if (files.logAtStart() != DataFiles.Log.NONE) {
      marks.add(Mark.LOGGED);
    }
    if (files.logAtStart() == DataFiles.Log.SYNCED && files.wereCurrentAtStart()) {
      marks.add(Mark.SYNCED);
    }
    if (hasUnsavedReplicas.getAsBoolean()) {
      marks.add(Mark.UNSAVED);
    }
    return marks;
  }

  private void setAsideAbandonedData() {
    List<Abandoned> inEffect =
        Stream.of(peers.self().node(), FailoverRecords.ANY_NODE)
            .flatMap(node -> FailoverRecords.abandoned(peers.table(), node).stream())
            .filter(entry -> peers.table().row(entry.shard()).epoch() >= entry.epoch())
            .toList();
    List<Integer> shards =
        inEffect.stream()
            .filter(entry -> !processed.contains(entry) && hasAbandonedData(entry))
            .map(Abandoned::shard)
            .toList();
    processed = Set.copyOf(inEffect);
    if (shards.isEmpty() || peers.rules().has(ClusterBug.ABANDONED_DATA_ERASED)) {
      return;
    }
    String directory = files.setAside();
    notices.warn(
        "shards "
            + Notices.ranges(shards)
            + " were reopened without data that this node has, and the cluster's data replaces it; "
            + (directory == null
                ? "this node has no files, so its data is lost"
                : "this node moves its files to "
                    + directory
                    + ", where they stay until you delete them"));
  }

  private boolean hasAbandonedData(Abandoned entry) {
    Replica replica = replicaStore.of(entry.shard());
    // The node may have returned just in time to be chosen after all.
    boolean isInUse =
        replica.isComplete() && peers.table().row(entry.shard()).inSync().contains(peers.self());
    // An entry for shard 0 may date from the time when that shard had all keys.
    boolean mayCoverAll = entry.shard() == 0 && OwnershipTable.isConverted(peers.table().version());
    boolean areBothEmpty =
        entry.version() == 0 && (mayCoverAll ? store.count() : store.count(entry.shard())) == 0;
    return entry.covers(replica.last()) && !isInUse && !areBothEmpty;
  }

  private void warnOfLaggingFiles() {
    List<Integer> reopened = new ArrayList<>();
    for (int shard : unverified.stream().toArray()) {
      Row row = peers.table().row(shard);
      if (row.inSync().contains(peers.self())) {
        unverified.clear(shard);
        if (row.inSync().size() == 1 && replicaStore.of(shard).isComplete()) {
          reopened.add(shard);
        }
      }
    }
    if (!reopened.isEmpty()) {
      notices.warn(
          "shards "
              + Notices.ranges(reopened)
              + " reopen from this node's files, which were not saved when the node last stopped,"
              + " so more recent writes may be lost");
    }
  }

  /**
   * With three replicas, a write can be acknowledged without the node from which a shard reopens.
   * That node knows of no loss if its own files were current, so this node warns.
   */
  private void followInheritedRows() {
    List<Integer> reopened = new ArrayList<>();
    for (int shard : List.copyOf(inherited.keySet())) {
      Row before = requireNonNull(inherited.remove(shard));
      Row row = peers.table().row(shard);
      if (row.inSync().stream().anyMatch(this::isEarlierIncarnation)) {
        inherited.put(shard, row);
      } else if (before.toFence() > 1
          && !before.inSync().contains(row.primary())
          && !row.primary().equals(peers.self())) {
        reopened.add(shard);
      }
    }
    if (!reopened.isEmpty()) {
      notices.warn(
          "shards "
              + Notices.ranges(reopened)
              + " reopen from another node's files. This node's files were not saved when it last"
              + " stopped, so recent writes that the other node had not received may be lost");
    }
    if (inherited.isEmpty()) {
      files.markCurrent();
    }
  }

  private boolean isEarlierIncarnation(Member member) {
    return member.node().equals(peers.self().node()) && !member.equals(peers.self());
  }
}
