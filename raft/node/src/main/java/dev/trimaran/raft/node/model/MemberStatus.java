package dev.trimaran.raft.node.model;

import java.util.Map;

/**
 * The current condition of a member, as one node observes it.
 *
 * @param reachable whether the member answered within an election timeout
 * @param waitsFor the reason why the member's change is not complete, such as {@code events: 61 %
 *     copied}, {@code the role events} or {@code its replacement n4}; empty if nothing is pending.
 *     The text is meant for people and may change between releases, except for {@link #PROMOTION}.
 * @param attributes the attributes that the member has published; empty if it is unreachable
 */
public record MemberStatus(
    ClusterMember member, boolean reachable, String waitsFor, Map<String, String> attributes) {

  /** The value of {@link #waitsFor} for a learner that has copied the logs. */
  public static final String PROMOTION = "promotion";

  public MemberStatus {
    attributes = Map.copyOf(attributes);
  }
}
