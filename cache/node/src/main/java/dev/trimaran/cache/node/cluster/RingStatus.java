package dev.trimaran.cache.node.cluster;

import java.util.SequencedMap;

/**
 * The status of a node in its cluster.
 *
 * @param obstacle why the node is not ready, or an empty string if it is ready
 * @param numbers the numeric fields of {@code INFO ring}; the names of counters end in {@code
 *     _total}
 */
public record RingStatus(String obstacle, SequencedMap<String, Long> numbers) {}
