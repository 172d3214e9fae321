package dev.trimaran.cli.member;

import static dev.trimaran.operations.local.layout.ClusterDirectory.shellQuote;

import dev.trimaran.operations.connection.member.Listings;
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
    return "trimaran server --name %s --listen-peer %s --advertise-peer %s --join %s --roles %s%s"
        .formatted(
            shellQuote(added.getName()),
            shellQuote(addresses.getFirst()),
            shellQuote(String.join(",", addresses)),
            shellQuote(peers),
            String.join(",", listing.getRolesList()),
            securityFlags(added.getPeerUrls(0)));
  }

  /** Returns the flags without which the node could not open its peer port or reach the others. */
  private static String securityFlags(String peerUrl) {
    if (peerUrl.startsWith("https://")) {
      return " --peer-tls-cert CERT --peer-tls-key KEY --peer-tls-ca CA";
    }
    boolean isLoopback =
        Listings.address(peerUrl).matches("(localhost|127\\.[\\d.]+|\\[::1]):\\d+");
    return isLoopback ? "" : " --insecure-bind";
  }
}
