package dev.trimaran.raft.node.model;

/**
 * The current condition of a member, as one node observes it.
 *
 * @param reachable whether the member answered within an election timeout
 * @param waitsFor the reason why the member's change is not complete, such as {@code events: 61 %
 *     copied}, {@code the role events} or {@code its replacement n4}; empty if nothing is pending.
 *     The text is meant for people and may change between releases.
 */
public record MemberStatus(ClusterMember member, boolean reachable, String waitsFor) {}
