package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.List;

/**
 * The configuration of one node of a cluster.
 *
 * @param shape the shape of a new cluster
 * @param seeds the bus addresses of other nodes; a voter needs none
 * @param defaultConsistency the default consistency levels of a client connection
 * @param discardsData whether to delete data that does not belong to the cluster, instead of
 *     failing to join
 * @param allowsPartialRestore whether to restore a backup that lacks some shards
 * @param isFactorGiven whether the operator has set the shape's replication factor
 */
public record NodeSettings(
    NodeFacts facts,
    ClusterShape shape,
    List<String> seeds,
    ClusterRules rules,
    Consistency defaultConsistency,
    boolean discardsData,
    boolean allowsPartialRestore,
    boolean isFactorGiven) {

  /** Creates settings that do not allow a partial restore. */
  public NodeSettings(
      NodeFacts facts,
      ClusterShape shape,
      List<String> seeds,
      ClusterRules rules,
      Consistency defaultConsistency,
      boolean discardsData) {
    this(facts, shape, seeds, rules, defaultConsistency, discardsData, false, false);
  }

  /** Returns these settings with another number of nodes that a forming cluster waits for. */
  public NodeSettings withFounders(int founders) {
    ClusterShape next = new ClusterShape(shape.slots(), shape.copies(), founders);
    return new NodeSettings(
        facts,
        next,
        seeds,
        rules,
        defaultConsistency,
        discardsData,
        allowsPartialRestore,
        isFactorGiven);
  }

  /** Returns these settings with another value of {@link #allowsPartialRestore}. */
  public NodeSettings withPartialRestore(boolean allowed) {
    return new NodeSettings(
        facts, shape, seeds, rules, defaultConsistency, discardsData, allowed, isFactorGiven);
  }

  /** Returns these settings with another value of {@link #isFactorGiven}. */
  public NodeSettings withFactorGiven(boolean given) {
    return new NodeSettings(
        facts, shape, seeds, rules, defaultConsistency, discardsData, allowsPartialRestore, given);
  }

  /** Returns why this node rejects writes at a replication factor, or an empty string. */
  String minimumConflict(int factor) {
    if (rules.minCopies() <= factor) {
      return "";
    }
    return ("--cache-min-copies is %s, but the cluster's replication factor is %s, so writes are"
            + " rejected; lower the minimum, or run: trimaran ring replication-factor %s")
        .formatted(rules.minCopies(), factor, rules.minCopies());
  }
}
