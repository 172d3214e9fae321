/**
 * Extends a learner's implementation of figure 2 of the Raft paper to a complete consensus
 * implementation. The result can run wherever Trimaran's own Raft implementation runs, and the two
 * implementations can form one cluster.
 *
 * <pre>
 *   Input -> Adapter -+-> the learner's Raft -> LabNode -> Effects
 *                     +-> ElectionGuards   pre-vote, check-quorum
 *                     +-> Reads            read index
 *                     +-> CatchUp          sends snapshots; helps voters that lost their disk
 *                     +-> SnapshotInstall  receives snapshots
 * </pre>
 *
 * See {@code docs/internals/consensus.md} for the features that the adapter adds.
 */
@NullMarked
package dev.trimaran.learn.adapter;

import org.jspecify.annotations.NullMarked;
