package dev.trimaran.raft.node.admission;

import dev.trimaran.raft.node.storageid.MemberState;

/**
 * The states of {@link Admission}, to whose rules the numbers refer.
 *
 * <pre>{@code
 * CreatingId -- the ID is durable (8) --> Newborn ---- the founding rules (2) ----> Member
 *                                            |                                        ^
 *                         not a first voter, |                      all members have  |
 *            or the members have changed (2) |                    recorded the ID (3) |
 *                                            v                                        |
 * ReplacingId - the ID is durable (8) -> Rejoining - the barrier is committed -> Announcing
 *      ^
 *      | a peer reports lost data or another ID (4)
 *      |
 *  Checking -- no peer objects (4) --> Member or Announcing, as before the restart
 * }</pre>
 *
 * <p>A node with an empty directory starts in {@code CreatingId}, or in {@code Rejoining} if it has
 * the {@code rejoin} setting. A member that has peers restarts in {@code Checking}.
 */
sealed interface State {

  /** How this node obtained its storage ID, as far as this incarnation knows. */
  enum Origin {
    /** The directory was empty, and the node has not needed a barrier. */
    NEW,
    /** The member file has the ID. */
    STORED,
    /** The directory has a log, but had no member file. */
    RECREATED,
    /** The node announces the ID with rejoin handshakes (rule 3). */
    ANNOUNCED
  }

  /** The node is writing the storage ID of a new directory. */
  record CreatingId() implements State {}

  /** The node asks its peers whether they know an earlier directory. */
  record Newborn() implements State {}

  /** The node asks its peers whether its directory is an older copy. */
  record Checking(OlderCopyCheck check, Participating next) implements State {}

  /** The node has failed the startup check, and is writing a new storage ID. */
  record ReplacingId() implements State {}

  /** The node receives the log up to a barrier, and does not count toward a quorum. */
  record Rejoining(Barrier barrier) implements State {}

  /** The only states in which the consensus core receives ticks and vote requests. */
  sealed interface Participating extends State {}

  /** Some members may not have recorded the node's new storage ID yet. */
  record Announcing() implements Participating {}

  /** The final state. */
  record Member(Origin origin) implements Participating {}

  /** Returns whether the diagram has an arrow from this state to the given state. */
  default boolean leadsTo(State next) {
    return switch (this) {
      case CreatingId _ -> next instanceof Newborn;
      case Newborn _ -> next instanceof Member || next instanceof Rejoining;
      case Checking _ -> next instanceof Participating || next instanceof ReplacingId;
      case ReplacingId _ -> next instanceof Rejoining;
      case Rejoining _ -> next instanceof Announcing;
      case Announcing _ -> next instanceof Member;
      case Member _ -> false;
    };
  }

  /** Returns how the member file records this state. */
  default MemberState stored() {
    return switch (this) {
      case CreatingId _ -> MemberState.NEWBORN;
      case Newborn _ -> MemberState.NEWBORN;
      case Checking checking -> checking.next().stored();
      case ReplacingId _ -> MemberState.REJOINING;
      case Rejoining _ -> MemberState.REJOINING;
      case Announcing _ -> MemberState.REJOINED;
      case Member _ -> MemberState.MEMBER;
    };
  }

  /** Returns the origin of the storage ID. Only {@link Member} can have any origin. */
  default Origin origin() {
    if (this instanceof Checking checking) {
      return checking.next().origin();
    }
    return stored() == MemberState.NEWBORN ? Origin.NEW : Origin.ANNOUNCED;
  }
}
