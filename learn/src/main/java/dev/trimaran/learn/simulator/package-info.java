/**
 * A small Raft cluster in virtual time that can run any {@link
 * dev.trimaran.raft.core.model.Consensus}. It checks named invariants after every event, and
 * describes the run in lines that a beginner can read.
 *
 * <p>Each random choice depends on the seed, the node and the time, but not on earlier choices.
 * Removing one fault from a run therefore leaves the rest nearly unchanged, which makes failures
 * shrink well.
 */
@NullMarked
package dev.trimaran.learn.simulator;

import org.jspecify.annotations.NullMarked;
