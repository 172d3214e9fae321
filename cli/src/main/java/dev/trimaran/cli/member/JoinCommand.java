package dev.trimaran.cli.member;

import dev.trimaran.cli.membership.Listings;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberListing;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the command line that starts a new member. */
final class JoinCommand {

  private JoinCommand() {}

  static String of(ClusterMember added, MemberListing listing) {
    List<String> addresses = added.getPeerUrlsList().stream().map(Listings::address).toList();
    String peers =
        Listings.voters(listing).stream()
            .map(voter -> Listings.address(voter.getPeerUrls(0)))
            .collect(Collectors.joining(","));
    boolean isLoopback = addresses.getFirst().matches("(localhost|127\\.[\\d.]+|\\[::1]):\\d+");
    return "trimaran server --name %s --listen-peer %s --advertise-peer %s --join %s --roles %s%s"
        .formatted(
            quoted(added.getName()),
            quoted(addresses.getFirst()),
            quoted(String.join(",", addresses)),
            quoted(peers),
            String.join(",", listing.getRolesList()),
            isLoopback ? "" : " --insecure-bind");
  }

  private static String quoted(String word) {
    return word.matches("[\\w.,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
