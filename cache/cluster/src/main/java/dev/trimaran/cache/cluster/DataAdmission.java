package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Effects;
import dev.trimaran.cache.cluster.replication.Holdings;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.RoutedEngine;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides whether the data in a joining node's directory may become part of the cluster. */
final class DataAdmission {

  private final NodeSettings settings;
  private final Effects effects;
  private final Peers peers;
  private final Holdings holdings;
  private final RoutedEngine engine;
  private final Consumer<TableCommand> proposals;

  /** The cluster that the data directory belongs to, or 0 for none. */
  private long clusterId;

  DataAdmission(
      ClusterNode node,
      Effects effects,
      Peers peers,
      Holdings holdings,
      Consumer<TableCommand> proposals) {
    settings = node.settings();
    engine = node.parts().engine().routed();
    this.effects = effects;
    this.peers = peers;
    this.holdings = holdings;
    this.proposals = proposals;
  }

  /** Returns why the node must not join with its data, or null if it may. */
  @Nullable String conflict(boolean loaded) {
    String remedy = "; start with --cache-discard-data to delete this node's data and join";
    if (!settings.discardsData() && isOfAnotherCluster()) {
      return "the cache's directory belongs to another cluster" + remedy;
    }
    if (!settings.discardsData() && loaded && holdings.loader().hasOwnData() && !mayBeOrigin()) {
      return "this node has data from outside the cluster, and the cluster was formed with different data"
          + remedy;
    }
    return null;
  }

  /** Makes the loaded data part of the cluster. Returns false if the table must change first. */
  boolean admit() {
    boolean discards = isOfAnotherCluster() || (holdings.loader().hasOwnData() && !mayBeOrigin());
    boolean brings =
        holdings.loader().hasOwnData()
            || (clusterId == 0 && !engine.libraryDefinitions().isEmpty());
    if (!discards && brings && origin() == null && mayBeOrigin()) {
      // Its libraries are data too. The table lets only one node bring any.
      SortedMap<String, String> brought = engine.libraryDefinitions();
      brought.put(TableEdits.ORIGIN, settings.facts().name());
      proposals.accept(new TableCommand.Define(peers.table().definitions().number(), brought));
      return false;
    }
    if (clusterId != peers.table().id()) {
      clusterId = peers.table().id();
      effects.add(new Effect.StoreClusterId(clusterId));
    }
    holdings.join(peers.table().id());
    if (discards) {
      effects.warn(
          "discarding this node's existing data, because it does not belong to this cluster");
      holdings.discard();
    }
    holdings.loader().adoptOwnData();
    return true;
  }

  private boolean isOfAnotherCluster() {
    return clusterId != 0 && clusterId != peers.table().id();
  }

  private @Nullable String origin() {
    return peers.table().definitions().value().get(TableEdits.ORIGIN);
  }

  private boolean mayBeOrigin() {
    return origin() == null
        ? peers.table().rows().stream().allMatch(row -> row.epoch() == 0)
        : settings.facts().name().equals(origin());
  }

  void started(long storedClusterId) {
    clusterId = storedClusterId;
    holdings.belongsTo(clusterId);
  }

  long clusterId() {
    return clusterId;
  }

  /** Takes part in the restore of a backup. Called also after the node has been admitted. */
  void step(boolean loaded) {}
}
