package dev.trimaran.cli.member;

import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.UpdateMemberRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trimaran member update}. */
@Command(
    name = "update",
    description = {
      "Changes the peer address of a member.",
      "The member keeps its ID and its data. Restart it on the new address afterwards."
    },
    footer = {"", "Example:", "  trimaran member update n2 10.0.0.12:2380"})
final class UpdateCommand extends ChangeCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "Name or ID of the member.")
  String name = "";

  @Parameters(
      index = "1",
      paramLabel = "ADDRESS",
      description = "Address at which the other members reach the member's peer port.")
  String address = "";

  @Override
  Outcome change(MemberClient client, Optional<LocalMembers> local) {
    var request =
        UpdateMemberRequest.newBuilder()
            .setMember(name)
            .addAllPeerAddresses(List.of(address.split(",", -1)))
            .build();
    ClusterMember member = client.change(stub -> stub.update(request)).getMember();
    String label = Listings.label(member);
    List<String> addresses = member.getPeerUrlsList().stream().map(Listings::address).toList();
    String next =
        "restart %s with --listen-peer %s --advertise-peer %s, unless it already listens there"
            .formatted(label, addresses.getFirst(), String.join(",", addresses));
    return new Outcome(
        "the peer address of " + label + " is now " + String.join(",", addresses),
        member,
        true,
        List.of(next),
        Map.of());
  }
}
