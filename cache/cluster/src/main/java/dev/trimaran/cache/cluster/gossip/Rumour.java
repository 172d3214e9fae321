package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.cache.cluster.gossip.Gossip.Health;

/**
 * A claim about the health of a member in one of its incarnations.
 *
 * @param accuser of a suspicion: the member whose probe failed; otherwise 0
 */
record Rumour(int run, long incarnation, Health health, int accuser) {

  static Rumour alive(int run, long incarnation) {
    return new Rumour(run, incarnation, Health.ALIVE, 0);
  }

  static Rumour suspect(int run, long incarnation, int accuser) {
    return new Rumour(run, incarnation, Health.SUSPECT, accuser);
  }

  static Rumour dead(int run, long incarnation) {
    return new Rumour(run, incarnation, Health.DEAD, 0);
  }

  boolean accuses() {
    return health != Health.ALIVE;
  }

  /** The higher incarnation wins, and within one the worse health (SWIM, section 4.2). */
  boolean overrides(Rumour other) {
    return incarnation == other.incarnation
        ? health.compareTo(other.health) > 0
        : incarnation > other.incarnation;
  }
}
