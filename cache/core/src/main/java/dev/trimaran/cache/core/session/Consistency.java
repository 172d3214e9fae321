package dev.trimaran.cache.core.session;

import dev.trimaran.base.Checks;

/**
 * The consistency levels, which determine how many nodes a reply waits for in a cluster ({@code
 * CLIENT CONSISTENCY}).
 *
 * @param read {@link Level#ONE} or {@link Level#QUORUM}
 */
public record Consistency(Level write, Level read) {

  /**
   * How many in-sync replicas of the key's virtual node (its shard) must respond. The primary
   * counts as one of the replicas.
   */
  public enum Level {
    /** Only the primary. */
    ONE,
    /** A majority of the in-sync replicas. */
    QUORUM,
    /** All in-sync replicas. */
    ALL
  }

  /**
   * The default levels: {@code QUORUM} for writes and {@code ONE} for reads. An acknowledged write
   * survives the failure of one node, and the primary serves reads without contacting replicas.
   */
  public static final Consistency DEFAULT = new Consistency(Level.QUORUM, Level.ONE);

  public Consistency {
    Checks.argument(read != Level.ALL, "the read consistency level must be ONE or QUORUM");
  }
}
