/**
 * Makes a whole consensus of a learner's figure 2, so that it runs wherever the production core
 * does, and beside it.
 *
 * <pre>
 *   Input -> Adapter -+-> the learner's Raft -> LabNode -> Effects
 *                     +-> ElectionGuards   pre-vote, check-quorum
 *                     +-> Reads            read index
 *                     +-> CatchUp          sends snapshots; voters that lost their disk
 *                     +-> SnapshotInstall  receives snapshots
 * </pre>
 */
@NullMarked
package dev.trimaran.learn.adapter;

import org.jspecify.annotations.NullMarked;
