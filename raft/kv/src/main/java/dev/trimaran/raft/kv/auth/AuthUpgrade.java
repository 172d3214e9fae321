package dev.trimaran.raft.kv.auth;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an {@link AuthChange} may be proposed during a rolling upgrade. A node of release
 * 0.2.0 stops at such a command, and cannot restart until it has been upgraded.
 */
public final class AuthUpgrade {

  /** The first protocol release that reads auth commands and snapshots with users: 0.3.0. */
  private static final int FIRST_RELEASE = 2;

  private AuthUpgrade() {}

  /**
   * Returns the message for the client if auth changes must wait for an upgrade.
   *
   * <p>Members report their release shortly after they start. In a new cluster, the caller should
   * therefore try again for a few seconds before it rejects the request.
   */
  public static Optional<String> pending(AuthState state, MemberList members) {
    if (state.isUsed()) {
      // Every member must read the existing commands anyway, and a revocation must never wait.
      return Optional.empty();
    }
    List<String> old =
        members.members().stream()
            .filter(AuthUpgrade::mayRunOlderRelease)
            .map(ClusterMember::label)
            .toList();
    return old.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "trimaran: users and roles cannot be changed until every member has run release 0.3.0"
                + " or later, and the member list has no such report from: "
                + String.join(", ", old)
                + "; upgrade and start them, or remove them");
  }

  private static boolean mayRunOlderRelease(ClusterMember member) {
    return switch (member.state()) {
      case VOTER, LEAVING -> member.release() < FIRST_RELEASE;
      // A member that was added later must ask for the member list, which 0.2.0 cannot do.
      case JOINING, LEARNER, REMOVED -> false;
    };
  }
}
