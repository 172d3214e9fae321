package dev.trimaran.cache.cluster.gossip;

/**
 * What one member has done since its start.
 *
 * @param suspicions how often a probe of its own made a member suspect
 * @param refutations how often it raised its incarnation against an accusation
 * @param localHealth now: 0 is sound, and at 7 its probes take eight times as long
 */
public record GossipStats(
    long messagesSent, long bytesSent, long suspicions, long refutations, int localHealth) {}
