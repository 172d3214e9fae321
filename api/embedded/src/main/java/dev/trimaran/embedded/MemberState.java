package dev.trimaran.embedded;

import dev.trimaran.client.failure.TrimaranException;

/**
 * The lifecycle state of an {@link EmbeddedMember}. The client's {@code health()} reports whether
 * the cluster is available now.
 */
public sealed interface MemberState {

  /** The member is waiting for other members, or is copying their data. */
  record Starting() implements MemberState {}

  /**
   * The member has joined its cluster. It keeps this state if the cluster later loses its quorum.
   */
  record Running() implements MemberState {}

  /** This instance is not in the member list, and runs no server. */
  record ClientOnly() implements MemberState {}

  /**
   * The member has stopped and released its ports. The client continues through the other members.
   */
  record Failed(TrimaranException cause) implements MemberState {}

  /** The application has closed the member. */
  record Closed() implements MemberState {}
}
