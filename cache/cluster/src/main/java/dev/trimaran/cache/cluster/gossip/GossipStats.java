package dev.trimaran.cache.cluster.gossip;

/**
 * The statistics of one member since it started.
 *
 * @param suspicions how often one of its own probes made another member a suspect
 * @param refutations how often it increased its incarnation number to refute an accusation
 * @param localHealth the current score, from 0 (healthy) to 7 (probes take eight times as long)
 */
public record GossipStats(
    long messagesSent, long bytesSent, long suspicions, long refutations, int localHealth) {}
