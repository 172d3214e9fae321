/**
 * Decides whether a node may participate in its Raft group. Raft assumes that a node never forgets
 * a vote or an acknowledgment. A deleted data directory, or one that was restored from an older
 * copy, breaks that assumption, and the node could then help to elect a leader that lacks committed
 * entries. This package sees every frame before the consensus core does, and keeps such a node out
 * of all quorums until it is safe again. See also {@code docs/internals/admission.md}.
 *
 * <p>Each data directory has a random <em>storage ID</em>, which the node sends with every frame.
 * Peers record it, so they notice when a node returns with another directory.
 *
 * <p><b>Joining is rejoining.</b> Only the first voters of an unchanged group may start with an
 * empty log and vote at once ({@code Founding}). Every other node enters through a barrier ({@code
 * Barrier}), whose safety does not depend on which nodes know the node's earlier directory, and
 * therefore not on a fixed set of voters.
 *
 * <p>{@link dev.trimaran.raft.node.admission.Admission} has the rules, and {@code State} has the
 * state diagram. {@code KnownMembers} follows the log's configuration, {@code PeerDirectories}
 * keeps the peers' storage IDs, {@code OlderCopyCheck} and {@code PastPromises} are the two sides
 * of the startup check, and {@code QuorumLoss} reports a group in which too many voters are
 * rejoining. Everything runs on the node's main event loop.
 */
@NullMarked
package dev.trimaran.raft.node.admission;

import org.jspecify.annotations.NullMarked;
