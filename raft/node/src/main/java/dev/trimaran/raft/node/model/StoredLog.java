package dev.trimaran.raft.node.model;

import dev.trimaran.raft.core.model.Configuration;

/**
 * Describes the log of a stopped node. Of two nodes of a group, the one with the greater {@code
 * lastTerm} has the more up-to-date log, or with equal terms the one with the greater {@code
 * lastIndex} (Raft paper, section 5.4.1).
 *
 * @param lastTerm the term of the last entry, or 0 if the node has no entries and no snapshot
 * @param lastIndex the index of the last entry, whether or not it was committed, or 0
 * @param configuration the latest members that the node knows
 * @param caughtUp false if the node was still joining or rejoining, or has lost the end of its log.
 *     Its log may then lack any number of committed entries.
 */
public record StoredLog(
    long lastTerm, long lastIndex, Configuration configuration, boolean caughtUp) {}
