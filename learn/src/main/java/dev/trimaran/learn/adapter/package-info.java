/**
 * Extends a learner's implementation of figure 2 of the Raft paper to a complete consensus
 * implementation. The result can run wherever Trimaran's own Raft implementation runs, and the two
 * implementations can form one cluster.
 *
 * <p>{@code Adapter} receives each event, such as a message or a timer tick. It passes the event to
 * the learner's code, or to one of these classes, which add the features that the course omits:
 *
 * <pre>
 *   ElectionGuards    pre-vote and check-quorum
 *   ReadRequests      linearizable reads
 *   CatchUp           sending snapshots, and recovering followers that lost their data
 *   SnapshotInstall   receiving snapshots
 *   MemberChanges     membership changes, if the learner has implemented them
 * </pre>
 *
 * <p>In the optional exercises, the learner replaces the rules behind the last four classes through
 * {@link dev.trimaran.learn.adapter.Parts}.
 *
 * <p>The learner's code sends messages and saves state through {@code LabNode}. See {@code
 * docs/internals/consensus.md} for a description of these features.
 */
@NullMarked
package dev.trimaran.learn.adapter;

import org.jspecify.annotations.NullMarked;
