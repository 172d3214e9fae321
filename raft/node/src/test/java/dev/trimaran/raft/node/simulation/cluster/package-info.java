/** A cluster of real nodes in a simulated environment, with clients and fault injection. */
@NullMarked
package dev.trimaran.raft.node.simulation.cluster;

import org.jspecify.annotations.NullMarked;
