package dev.trimaran.cache.cluster.model;

/**
 * The progress of one replica. It may arrive late or twice.
 *
 * @param epoch the epoch of the probe that this answers
 * @param promised the earliest epoch from which the replica accepts writes
 * @param last the version of the last write that the replica applied
 * @param complete whether the replica has every entry as of {@code last}
 * @param stamp the stamp of that probe
 * @param agrees whether the replica was in the state that the probe expected
 */
public record Acknowledgement(
    int shard, int epoch, int promised, long last, boolean complete, long stamp, boolean agrees) {}
