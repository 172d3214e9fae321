package dev.trimaran.cache.cluster.gossip;

/** Known bugs of SWIM implementations. Tests enable one to prove that they detect it. */
enum GossipBug {
  NONE,
  /** Any rumor that a member is alive revives it, regardless of the incarnation number. */
  STALE_ALIVE_REVIVES
}
