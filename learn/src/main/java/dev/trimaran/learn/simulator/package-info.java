/**
 * A small Raft cluster in virtual time that can run any {@link
 * dev.trimaran.raft.core.model.Consensus}. The simulator checks named invariants after every event,
 * and describes the run in lines that a beginner can read.
 *
 * <p>Each random choice depends on the seed, the node and the time, but not on earlier choices.
 * Removing one fault from a run therefore leaves the rest of the run nearly unchanged. This lets
 * the grader reduce a failing run to a short example.
 */
@NullMarked
package dev.trimaran.learn.simulator;

import org.jspecify.annotations.NullMarked;
