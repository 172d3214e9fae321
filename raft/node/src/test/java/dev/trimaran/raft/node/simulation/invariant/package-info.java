/** The invariants that must hold throughout every run, one per class. */
@NullMarked
package dev.trimaran.raft.node.simulation.invariant;

import org.jspecify.annotations.NullMarked;
