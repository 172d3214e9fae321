package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.cache.cluster.gossip.Gossip.Health;

/**
 * A claim about the health of a member in one of its incarnations.
 *
 * @param accuser for a suspicion, the member whose probe failed; otherwise 0
 */
record Rumor(int run, long incarnation, Health health, int accuser) {

  static Rumor alive(int run, long incarnation) {
    return new Rumor(run, incarnation, Health.ALIVE, 0);
  }

  static Rumor suspect(int run, long incarnation, int accuser) {
    return new Rumor(run, incarnation, Health.SUSPECT, accuser);
  }

  static Rumor dead(int run, long incarnation) {
    return new Rumor(run, incarnation, Health.DEAD, 0);
  }

  boolean accuses() {
    return health != Health.ALIVE;
  }

  /**
   * The higher incarnation number wins, and for equal numbers the worse health (SWIM, section 4.2).
   */
  boolean overrides(Rumor other) {
    return incarnation == other.incarnation
        ? health.compareTo(other.health) > 0
        : incarnation > other.incarnation;
  }
}
