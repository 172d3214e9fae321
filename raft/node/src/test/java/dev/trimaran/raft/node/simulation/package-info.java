/**
 * Runs the real node in simulated clusters. Clients record histories while a nemesis injects
 * faults, and invariants are checked after every step. After the faults heal, the cluster must make
 * progress.
 */
@NullMarked
package dev.trimaran.raft.node.simulation;

import org.jspecify.annotations.NullMarked;
