/**
 * A small Raft cluster in virtual time, for any {@link dev.trimaran.raft.core.model.Consensus}. It
 * checks named invariants after every event and tells the run in lines that a beginner can read.
 *
 * <p>Each random choice follows from the seed, the node and the time, not from the choices before
 * it. So a run without one of its faults stays nearly the same run, and failures shrink well.
 */
@NullMarked
package dev.trimaran.learn.simulator;

import org.jspecify.annotations.NullMarked;
