package dev.trimaran.cache.core.session;

import dev.trimaran.base.Checks;

/**
 * How many nodes a reply waits for in a cluster ({@code CLIENT CONSISTENCY}).
 *
 * @param read {@link Level#ONE} or {@link Level#QUORUM}
 */
public record Consistency(Level write, Level read) {

  /** Of the in-sync set of a virtual node. */
  public enum Level {
    /** The primary alone. */
    ONE,
    /** A majority. */
    QUORUM,
    /** Each member. */
    ALL
  }

  /** An acknowledged write outlives the death of a node; the primary answers reads alone. */
  public static final Consistency USUAL = new Consistency(Level.QUORUM, Level.ONE);

  public Consistency {
    Checks.argument(read != Level.ALL, "the read consistency level must be ONE or QUORUM");
  }
}
