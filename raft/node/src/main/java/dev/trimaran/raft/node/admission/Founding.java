package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Admits a first voter that starts with an empty directory while the group's members have never
 * changed. The node sends a handshake to the other first voters. A voter that has recorded another
 * storage ID for the node rejects the handshake, and the node stops. Otherwise one of three rules
 * admits the node:
 *
 * <ol>
 *   <li>Enough other voters have recorded the new storage ID to form a majority without this node.
 *       (In a group of two, the other voter is enough.) If the node had participated with another
 *       directory, a majority would know the old ID. If the members had changed, a majority would
 *       have the configuration entry. Majorities overlap, so one of the voters would have said so.
 *   <li>An election timeout has passed, and the voters that have recorded the new storage ID and
 *       started with empty directories themselves form a majority with this node. Either the whole
 *       group is new, or a majority has lost its data, which Raft cannot survive anyway. This rule
 *       lets a new group start before all of its nodes are up.
 *   <li>An election timeout has passed, the voters that have recorded the new storage ID form a
 *       majority with this node, and another group shows that the data directory has not been lost.
 *       The group is then new on this node, as after an upgrade or with a new role. Without this
 *       rule, a voter that fails while the group is introduced node by node could leave the group
 *       without a quorum, and the member list's group could never replace that voter.
 * </ol>
 *
 * <p>All rules count only responses. A handshake that arrives from a new voter proves nothing,
 * because that voter may know the old ID while a one-way partition keeps it from rejecting the new
 * one.
 *
 * <p>Rule 2 can admit a node that it should not. In a group of three, this happens if one voter has
 * lost its directory, a second voter has never met it and has not restarted since its own first
 * start, and the third voter does not respond for an election timeout. Rule 3 has the same gap if
 * the directory is an older copy from before the group existed.
 */
final class Founding {

  private final Set<NodeId> firstVoters;
  private final int electionTicks;
  private final boolean isDirectoryInUse;
  private final Set<NodeId> confirmed = new TreeSet<>();

  /** Invariant: a subset of {@link #confirmed}. */
  private final Set<NodeId> confirmedAndNew = new TreeSet<>();

  private long ticks;

  Founding(Set<NodeId> firstVoters, int electionTicks, boolean isDirectoryInUse) {
    this.isDirectoryInUse = isDirectoryInUse;
    this.firstVoters = firstVoters;
    this.electionTicks = electionTicks;
  }

  void tick() {
    ticks++;
  }

  /** Records that a peer has durably recorded this node's storage ID. */
  void onConfirmed(NodeId peer, boolean peerIsNew) {
    if (firstVoters.contains(peer)) {
      confirmed.add(peer);
      if (peerIsNew) {
        confirmedAndNew.add(peer);
      }
    }
  }

  /** Returns whether one of the rules admits this node. */
  boolean admits() {
    int majority = firstVoters.size() / 2 + 1;
    Set<NodeId> supporters = isDirectoryInUse ? confirmed : confirmedAndNew;
    return confirmed.size() >= Math.min(majority, firstVoters.size() - 1)
        || (supporters.size() + 1 >= majority && ticks >= electionTicks);
  }
}
