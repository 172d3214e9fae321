package dev.trimaran.cache.core.protocol.session;

import dev.trimaran.base.Checks;

/**
 * The consistency levels of a client ({@code CLIENT CONSISTENCY}). In a cluster, a level determines
 * how many nodes must respond before the client receives its reply.
 *
 * @param read {@link Level#ONE} or {@link Level#QUORUM}
 */
public record Consistency(Level write, Level read) {

  /**
   * The number of replicas that must respond. Only the in-sync replicas of the key's shard are
   * counted, and the primary counts as one of them.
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
