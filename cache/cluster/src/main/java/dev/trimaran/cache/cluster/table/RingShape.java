package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Slots;

/**
 * What a cluster is made with. Its first node decides; later ones must have the same slots.
 *
 * @param copies how many nodes hold a virtual node, its primary included
 * @param founders how many nodes the cluster begins with: the voters of its table
 */
public record RingShape(Slots slots, int copies, int founders) {

  public static final int MOST_COPIES = 7;

  public RingShape {
    Checks.argument(
        copies >= 1 && copies <= MOST_COPIES,
        "the replication factor must be between 1 and 7, but is " + copies);
  }

  public int vnodes() {
    return slots.vnodes();
  }
}
