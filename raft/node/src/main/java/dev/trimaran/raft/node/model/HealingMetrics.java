package dev.trimaran.raft.node.model;

/**
 * The metrics of the scrub and of repairs in one Raft group. Counters start at zero when the node
 * starts.
 *
 * @param passes the number of completed scrub passes
 * @param bytesVerified the number of bytes that the scrub has verified
 * @param lastPassMs the wall-clock time at which the last pass ended, or 0 if none has ended
 * @param damageFound the number of damaged files found, at startup or later
 * @param damagedFiles the number of damaged files that are in use and have not been repaired yet
 * @param rejoining whether the node has discarded damaged files and is still waiting for their
 *     content from its peers
 */
public record HealingMetrics(
    long passes,
    long bytesVerified,
    long lastPassMs,
    long damageFound,
    int damagedFiles,
    boolean rejoining) {}
