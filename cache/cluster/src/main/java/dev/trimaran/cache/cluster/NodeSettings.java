package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.cluster.table.RingShape;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.List;

/**
 * The configuration of one node of a cluster.
 *
 * @param shape counts only for the node that founds the cluster, but for its virtual nodes
 * @param seeds addresses of the buses of other nodes; a voter needs none
 * @param usual the levels of clients that ask for none
 * @param discardsData whether data that is not this cluster's is dropped, in place of a refusal
 */
public record NodeSettings(
    NodeFacts facts,
    RingShape shape,
    List<String> seeds,
    RingRules rules,
    Consistency usual,
    boolean discardsData) {}
