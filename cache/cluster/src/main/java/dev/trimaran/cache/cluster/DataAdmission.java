package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Effects;
import dev.trimaran.cache.cluster.replication.BackupManifest;
import dev.trimaran.cache.cluster.replication.ReplicaLoader;
import dev.trimaran.cache.cluster.replication.ReplicaStore;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.ClusterIds;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.RoutedEngine;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the data in a joining node's directory may become part of the cluster.
 *
 * <p>A cluster can take data from outside only while it forms, and only from one source: either the
 * standalone data of one node, or one backup (see {@link Restore}). The table records the source in
 * its {@code origin} definition. A node with any other data is rejected, unless it was started with
 * {@code --cache-discard-data}.
 */
final class DataAdmission {

  private final NodeSettings settings;
  private final Effects effects;
  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final ReplicaLoader loader;
  private final RoutedEngine engine;
  private final Consumer<TableCommand> proposals;
  private final Restore restore;

  /** The cluster that the data directory belongs to, or 0 for none. */
  private long clusterId;

  DataAdmission(
      ClusterNode node,
      Effects effects,
      Peers peers,
      ReplicaStore replicaStore,
      Consumer<TableCommand> proposals) {
    settings = node.settings();
    engine = node.parts().engine().routed();
    loader = replicaStore.loader();
    restore = new Restore(node, effects, peers, loader, proposals);
    this.effects = effects;
    this.peers = peers;
    this.replicaStore = replicaStore;
    this.proposals = proposals;
  }

  /** Sets the cluster that the data directory belongs to. Called before the files are read. */
  void started(long storedClusterId) {
    clusterId = storedClusterId;
    replicaStore.belongsTo(clusterId);
  }

  long clusterId() {
    return clusterId;
  }

  /** Takes part in the restore of a backup. Called also after the node has been admitted. */
  void step(boolean loaded) {
    if (loaded && peers.hasJoined() && !isOfAnotherCluster() && !loader.hasOwnData()) {
      restore.step();
    }
  }

  /** Returns why the node must not join with its data, or null if it may. */
  @Nullable String conflict(boolean loaded) {
    String reason = settings.discardsData() ? null : foreignData(loaded);
    return reason == null
        ? null
        : reason + ". To delete this node's data and join, start it with --cache-discard-data";
  }

  private @Nullable String foreignData(boolean loaded) {
    if (isOfAnotherCluster()) {
      return "the cache's directory belongs to another cluster";
    }
    if (loaded && peers.hasJoined() && replicaStore.isDividedFurtherThan(peers.table())) {
      return "this node's data is sharded, but the cluster was recovered to a state before"
          + " `ring shard`; to keep the data, restore this node's snapshot into a new cluster";
    }
    if (!loaded || isOrigin()) {
      return null;
    }
    BackupManifest backup = loader.backup();
    if (backup != null) {
      return restore.conflict(backup);
    }
    return loader.hasOwnData() && !mayBecomeOrigin()
        ? "this node has data from outside the cluster, and the cluster was formed with different data"
        : null;
  }

  /** Makes the loaded data part of the cluster. Returns false if the table must change first. */
  boolean admit() {
    boolean discards = foreignData(true) != null;
    if (discards || isOrigin()) {
      loader.forgetBackup();
    }
    boolean restores = loader.backup() != null;
    if (restores && !restore.isDecided()) {
      return false;
    }
    if (!discards && !restores && bringsData() && mayBecomeOrigin()) {
      SortedMap<String, String> definitions = engine.libraryDefinitions();
      definitions.put(TableEdits.ORIGIN, settings.facts().name());
      proposals.accept(new TableCommand.Define(peers.table().definitions().number(), definitions));
      return false;
    }
    if (clusterId != peers.table().id()) {
      clusterId = peers.table().id();
      effects.add(new Effect.StoreClusterId(clusterId));
    }
    if (restores) {
      restore.adopt();
    } else {
      replicaStore.join(clusterId);
    }
    if (discards) {
      effects.warn(
          "discarding this node's existing data, because it does not belong to this cluster");
      replicaStore.discard();
    }
    loader.adoptOwnData();
    return true;
  }

  /** Function libraries count as data, because only one node's libraries can be kept. */
  private boolean bringsData() {
    return loader.hasOwnData() || (clusterId == 0 && !engine.libraryDefinitions().isEmpty());
  }

  private boolean isOfAnotherCluster() {
    return clusterId != 0 && !ClusterIds.matches(clusterId, peers.table().id());
  }

  private boolean isOrigin() {
    return settings
        .facts()
        .name()
        .equals(peers.table().definitions().value().get(TableEdits.ORIGIN));
  }

  private boolean mayBecomeOrigin() {
    return !peers.table().definitions().value().containsKey(TableEdits.ORIGIN)
        && peers.table().rows().stream().allMatch(row -> row.epoch() == 0);
  }
}
