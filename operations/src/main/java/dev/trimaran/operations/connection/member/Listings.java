package dev.trimaran.operations.connection.member;

import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Queries and text forms of a member list. */
public final class Listings {

  private Listings() {}

  /** Returns the members that have not been removed. */
  public static List<ClusterMember> current(MemberListing listing) {
    return listing.getMembersList().stream()
        .filter(member -> member.getState() != MemberState.REMOVED)
        .toList();
  }

  /**
   * Returns the member with this name, unless it has been removed. A new member can take the name
   * of a leaving member, in which case the new member is returned.
   */
  public static Optional<ClusterMember> named(MemberListing listing, String name) {
    return current(listing).reversed().stream()
        .filter(member -> member.getName().equals(name))
        .findFirst();
  }

  /** Returns the member with this ID. A member that the list lacks is reported as removed. */
  public static ClusterMember withId(MemberListing listing, long id) {
    return listing.getMembersList().stream()
        .filter(member -> member.getId() == id)
        .findFirst()
        .orElseGet(
            () -> ClusterMember.newBuilder().setId(id).setState(MemberState.REMOVED).build());
  }

  /** Returns the member's name, or its ID if it has no name yet. */
  public static String label(ClusterMember member) {
    return member.getName().isEmpty() ? Long.toHexString(member.getId()) : member.getName();
  }

  public static String state(ClusterMember member) {
    return member.getState().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the {@code host:port} of a peer or client URL. */
  public static String address(String url) {
    return url.replaceFirst("^https?://", "");
  }

  public static List<ClusterMember> voters(MemberListing listing) {
    return listing.getMembersList().stream()
        .filter(member -> member.getState() == MemberState.VOTER)
        .toList();
  }

  /**
   * Returns how many more voters may fail before the cluster loses its majority. The result is
   * negative if the responding node already reaches no majority.
   */
  public static int toleratedFailures(MemberListing listing) {
    List<ClusterMember> voters = voters(listing);
    int reachable = (int) voters.stream().filter(ClusterMember::getReachable).count();
    return reachable - (voters.size() / 2 + 1);
  }

  /** Returns a line such as "3 voters; 1 may fail". */
  public static String summary(MemberListing listing) {
    List<ClusterMember> voters = voters(listing);
    List<String> unreachable =
        voters.stream().filter(voter -> !voter.getReachable()).map(Listings::label).toList();
    int tolerated = toleratedFailures(listing);
    String count = voters.size() + (voters.size() == 1 ? " voter" : " voters");
    if (unreachable.isEmpty()) {
      return count + "; " + (tolerated == 0 ? "none" : tolerated) + " may fail";
    }
    return count
        + "; "
        + String.join(", ", unreachable)
        + " unreachable; "
        + (tolerated < 0 ? "no majority" : (tolerated == 0 ? "no" : tolerated) + " more may fail");
  }

  /** Returns a member's fields for JSON and YAML output. */
  public static Map<String, Object> data(ClusterMember member) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("id", Long.toHexString(member.getId()));
    data.put("name", member.getName());
    data.put("peer_urls", List.copyOf(member.getPeerUrlsList()));
    data.put("client_urls", List.copyOf(member.getClientUrlsList()));
    data.put("is_learner", member.getState() == MemberState.LEARNER);
    data.put("state", state(member));
    data.put("waits_for", member.getWaitsFor());
    return data;
  }
}
