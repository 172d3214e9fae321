package dev.trimaran.cache.cluster.gossip;

/** Known bugs of SWIM systems. Tests switch one on to prove that they find it. */
enum GossipBug {
  NONE,
  /** Any rumour that a member is alive ends its death, whatever the incarnation. */
  STALE_ALIVE_REVIVES
}
