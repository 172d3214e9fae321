package dev.trimaran.cache.core.session;

import dev.trimaran.base.Checks;

/**
 * The consistency levels, which determine how many nodes a reply waits for in a cluster ({@code
 * CLIENT CONSISTENCY}).
 *
 * @param read {@link Level#ONE} or {@link Level#QUORUM}
 */
public record Consistency(Level write, Level read) {

  /** How many of a virtual node's in-sync replicas must respond. */
  public enum Level {
    /** Only the primary. */
    ONE,
    /** A majority of the in-sync replicas. */
    QUORUM,
    /** All in-sync replicas. */
    ALL
  }

  /**
   * The default levels. An acknowledged write survives the failure of one node, and the primary
   * serves reads without contacting replicas.
   */
  public static final Consistency DEFAULT = new Consistency(Level.QUORUM, Level.ONE);

  public Consistency {
    Checks.argument(read != Level.ALL, "the read consistency level must be ONE or QUORUM");
  }
}
