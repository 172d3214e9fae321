package dev.trimaran.cli.member;

import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import dev.trimaran.operations.member.ChangeMonitor;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.PromoteMemberRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trimaran member promote}. */
@Command(
    name = "promote",
    description = {"Makes a learner a voter.", "The learner must be running and have caught up."},
    footer = {"", "Example:", "  trimaran member promote n4"})
final class PromoteCommand extends ChangeCommand {

  @Mixin private final WaitOptions wait = new WaitOptions();

  @Parameters(paramLabel = "NAME", description = "Name or ID of the learner.")
  String name = "";

  @Override
  Outcome change(MemberClient client, Optional<LocalMembers> local) throws InterruptedException {
    ChangeMonitor monitor = monitor(client, wait);
    var request = PromoteMemberRequest.newBuilder().setMember(name).build();
    MemberChange change = client.change(stub -> stub.promote(request));
    ClusterMember member = change.getMember();
    String label = Listings.label(member);
    if (wait.noWait) {
      return new Outcome("promoting " + label, member, false, List.of(FOLLOW), Map.of());
    }
    MemberListing listing = monitor.await(change.getListing(), List.of(member.getId()), () -> {});
    ClusterMember promoted = Listings.withId(listing, member.getId());
    String summary =
        "%s is a %s (%s)".formatted(label, Listings.state(promoted), Listings.summary(listing));
    return new Outcome(summary, promoted, true, List.of(), Map.of());
  }
}
