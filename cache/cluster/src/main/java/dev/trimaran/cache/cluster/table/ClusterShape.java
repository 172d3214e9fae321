package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Slots;

/**
 * The stored settings of a cluster. The first node sets them, and all other nodes must use the same
 * number of shards. Only the replication factor can be changed later.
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
}
