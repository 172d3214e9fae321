package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.replication.BackupManifest;
import dev.trimaran.cache.cluster.replication.ReplicaLoader;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.RoutedEngine;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Forms a new cluster from the snapshots of another cluster, which may be spread over several of
 * the new nodes. The nodes agree on what to restore through a {@link RestoreState} in the table.
 *
 * <pre>
 *            a node reports a backup                 the coordinator decides
 *   (none) ---------------------------> collecting ---------------------------> decided
 *                                       every node reports                      each node keeps its
 *                                       what it has loaded                      chosen replicas
 * </pre>
 *
 * <p>A node with a backup is not admitted before the decision. It therefore answers failovers as a
 * node that is still loading, which keeps every shard from opening empty in the meantime.
 *
 * <ol>
 *   <li>The decision waits for a report from every founder and every other node that has joined.
 *       Otherwise the backup of a node that starts late or loads slowly would be left out.
 *   <li>It waits until every shard has a complete replica, unless an operator has allowed a partial
 *       restore. Otherwise a forgotten snapshot would silently lose keys.
 *   <li>If some shards have a single replica and others have more, a snapshot is probably still
 *       missing, and it may be the newest. The decision then waits a limited time.
 *   <li>For each shard, the complete replica with the highest version wins, and all others are
 *       deleted. Merging replicas would bring deleted keys back.
 *   <li>A node that arrives after the decision with newer data is rejected, and its files are left
 *       alone. Its data cannot be merged with what clients have written since.
 * </ol>
 */
final class Restore {

  /** How many failure timeouts rule 3 waits. This delays a restore that lacks one snapshot. */
  static final int GRACE_TIMEOUTS = 30;

  /** How many failure timeouts a restore may wait before the log says what it is waiting for. */
  private static final int QUIET_TIMEOUTS = 3;

  private final NodeSettings settings;
  private final RoutedEngine engine;
  private final Notices notices;
  private final Peers peers;
  private final ReplicaLoader loader;
  private final Consumer<TableCommand> proposals;

  /** The origin definition that {@link #state} was parsed from. */
  private @Nullable String parsedOrigin;

  private @Nullable RestoreState state;

  /** When {@link #state} last changed, and whether the wait since then has been logged. */
  private long changedMs;

  private boolean loggedWait;

  Restore(
      ClusterNode node,
      Notices notices,
      Peers peers,
      ReplicaLoader loader,
      Consumer<TableCommand> proposals) {
    settings = node.settings();
    engine = node.parts().engine().routed();
    this.notices = notices;
    this.peers = peers;
    this.loader = loader;
    this.proposals = proposals;
  }

  private @Nullable RestoreState state() {
    String origin = peers.table().definitions().value().get(TableEdits.ORIGIN);
    if (!Objects.equals(origin, parsedOrigin)) {
      parsedOrigin = origin;
      state = RestoreState.decode(origin);
      changedMs = peers.now();
      loggedWait = false;
    }
    return state;
  }

  /** Returns why this node's backup cannot become part of the cluster, or null if it can. */
  @Nullable String conflict(BackupManifest backup) {
    RestoreState current = state();
    if (current != null && current.sourceId() != backup.clusterId()) {
      return "this node's snapshot was taken from a different cluster than the snapshots of the"
          + " other nodes; restore only snapshots of one cluster, into empty directories";
    }
    if (current != null && current.sourceShards() != backup.shards()) {
      return "the cluster was sharded between this node's snapshot and the snapshots of the"
          + " other nodes; restore only snapshots from before or from after `ring shard`,"
          + " into empty directories";
    }
    if (current == null
        ? parsedOrigin != null || hasOpened()
        : !current.isDecided() && hasOpened()) {
      return "this node has a snapshot of another cluster, but this cluster was formed without it;"
          + " to restore a backup, start a new cluster with a snapshot on at least one of the"
          + " nodes in --initial-cluster";
    }
    if (current == null || !current.isDecided()) {
      return null;
    }
    List<Integer> newer =
        IntStream.range(0, backup.shards())
            .filter(shard -> backup.version(shard) > current.chosen().get(shard))
            .boxed()
            .toList();
    return newer.isEmpty() // Rule 5.
        ? null
        : "the cluster was restored before this node joined, but this node's snapshot has newer"
            + " data for shards "
            + Notices.ranges(newer)
            + "; to include that data, repeat the restore with this snapshot on one of the nodes"
            + " in --initial-cluster";
  }

  private boolean hasOpened() {
    return peers.table().rows().stream().anyMatch(row -> row.epoch() > 0);
  }

  /** Reports what this node has loaded and, on the coordinator, makes the decision when it can. */
  void step() {
    BackupManifest backup = loader.backup();
    RestoreState current = state();
    if (backup != null && conflict(backup) != null) {
      return;
    }
    if (current == null && backup != null) {
      current = RestoreState.initial(backup.clusterId(), backup.shards());
    }
    if (current == null || current.isDecided()) {
      return;
    }
    String self = settings.facts().name();
    if (!report().equals(current.reports().get(self))) {
      propose(current.with(self, report()), new TreeMap<>());
      return;
    }
    String obstacle =
        peers.rules().has(ClusterBug.RESTORE_DOES_NOT_WAIT) ? null : obstacle(current);
    if (obstacle == null && backup != null && current.coordinator().equals(self)) {
      // The coordinator has the most recent snapshot, and therefore the most recent libraries.
      propose(current.decided(), engine.libraryDefinitions());
    } else if (obstacle != null && !loggedWait && hasWaited(QUIET_TIMEOUTS)) {
      loggedWait = true;
      notices.warn("the backup has not been restored yet: " + obstacle);
    }
  }

  private RestoreState.Report report() {
    BackupManifest backup = loader.backup();
    return backup == null
        ? new RestoreState.Report(0, settings.allowsPartialRestore(), List.of())
        : new RestoreState.Report(
            backup.takenMs(), settings.allowsPartialRestore(), backup.versions());
  }

  private void propose(RestoreState next, SortedMap<String, String> definitions) {
    definitions.put(TableEdits.ORIGIN, next.encode());
    proposals.accept(new TableCommand.Define(peers.table().definitions().number(), definitions));
  }

  private boolean hasWaited(int timeouts) {
    return peers.now() - changedMs >= timeouts * peers.rules().timeoutMs();
  }

  /** Returns what the decision is waiting for, or null if it can be made. */
  private @Nullable String obstacle(RestoreState current) {
    OwnershipTable table = peers.table();
    long founders = table.nodes().values().stream().filter(node -> node.facts().voter()).count();
    if (founders < table.shape().founders()) { // Rule 1.
      return "only %s of the %s nodes in --initial-cluster have joined; start the others"
          .formatted(founders, table.shape().founders());
    }
    List<String> loading =
        table.nodes().values().stream()
            .filter(NodeEntry::hasShare)
            .map(NodeEntry::name)
            .filter(name -> !current.reports().containsKey(name))
            .toList();
    if (!loading.isEmpty()) { // Rule 1.
      return "waiting for " + String.join(", ", loading) + " to load their files";
    }
    boolean allowsPartial =
        current.reports().values().stream().anyMatch(RestoreState.Report::allowsPartial);
    List<Integer> missing = current.withReplicas(0);
    if (!missing.isEmpty() && !allowsPartial) { // Rule 2.
      return "no snapshot has a complete replica of shards "
          + Notices.ranges(missing)
          + ", so their keys are missing; start another node with the missing snapshot, or restart"
          + " a node with --cache-restore-partial to continue without those keys";
    }
    if (isSplit(current)) {
      return "the snapshots of a sharded cluster are on different nodes, but an unsharded cluster"
          + " needs them on one node; start again with empty directories, and put all snapshots"
          + " into one of them as dump-1.rdb, dump-2.rdb and so on";
    }
    int single = current.withReplicas(1).size();
    boolean isUneven = single > 0 && single + missing.size() < current.sourceShards();
    return isUneven && !allowsPartial && !hasWaited(GRACE_TIMEOUTS) // Rule 3.
        ? "one node's snapshot seems to be missing; waiting up to "
            + GRACE_TIMEOUTS * peers.rules().timeoutMs() / 1000
            + " s for another node, because its snapshot may be newer"
        : null;
  }

  /** Returns whether a shard of the new cluster needs data from more than one node. */
  private boolean isSplit(RestoreState current) {
    RestoreState decided = current.decided();
    int shards = peers.table().shape().shards();
    return IntStream.range(0, shards)
        .anyMatch(shard ->
            current.reports().values().stream()
                .noneMatch(report -> decided.isChosen(report, shard, shards)));
  }

  boolean isDecided() {
    RestoreState current = state();
    return current != null && current.isDecided();
  }

  /** Keeps this node's chosen replicas and deletes the others (rule 4). */
  void adopt() {
    RestoreState decided = requireNonNull(state());
    RestoreState.Report own = report();
    int shards = peers.table().shape().shards();
    boolean keepsAll = peers.rules().has(ClusterBug.RESTORE_KEEPS_OUTDATED);
    loader.adoptBackup(
        peers.table().id(),
        shard ->
            keepsAll
                || (decided.isChosen(own, shard, shards) && !decided.isMissing(shard, shards)));
    notices.info("restored this node's part of the backup");
    List<Integer> missing =
        IntStream.range(0, decided.sourceShards())
            .filter(shard -> decided.chosen().get(shard) == BackupManifest.MISSING)
            .boxed()
            .toList();
    if (!missing.isEmpty()) {
      notices.warn(
          "the backup was restored without the keys of shards "
              + Notices.ranges(missing)
              + ", because no snapshot has a complete replica of them");
    }
  }
}
