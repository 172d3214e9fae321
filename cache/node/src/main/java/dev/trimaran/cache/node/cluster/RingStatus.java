package dev.trimaran.cache.node.cluster;

import java.util.SequencedMap;

/**
 * How a node stands in its cluster.
 *
 * @param obstacle why it is not ready; empty where it is
 * @param numbers the fields of {@code INFO ring}; the names of counters end in {@code _total}
 */
public record RingStatus(String obstacle, SequencedMap<String, Long> numbers) {}
