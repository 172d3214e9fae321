package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Slots;

/**
 * The stored settings of a cluster. The first node sets them. Later, an operator can change the
 * replication factor, and shard an unsharded cluster.
 *
 * @param copies the replication factor, which includes the primary
 * @param founders the number of nodes that the cluster waits for while it forms
 */
public record ClusterShape(Slots slots, int copies, int founders) {

  public static final int MAX_COPIES = 7;

  public ClusterShape {
    Checks.argument(
        copies >= 1 && copies <= MAX_COPIES,
        "the replication factor must be between 1 and 7, but is " + copies);
  }

  public int shards() {
    return slots.shards();
  }

  public ClusterShape with(Slots other) {
    return new ClusterShape(other, copies, founders);
  }
}
