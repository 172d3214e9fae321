package dev.trimaran.cli.member;

import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import dev.trimaran.operations.member.ChangeMonitor;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran member remove}. */
@Command(
    name = "remove",
    description = {
      "Removes members from the cluster.",
      "A running member hands over its leadership and its cache data, and then exits. The removal"
          + " is rejected if the remaining voters would not have a running majority, or if the"
          + " member is running and fewer cache nodes than --cache-min-copies would remain."
    },
    footer = {"", "Examples:", "  trimaran member remove n2", "  trimaran member remove n2 --lost"})
final class RemoveCommand extends ChangeCommand {

  static final String LOST_HELP =
      "Discard the cache data that only the departing member holds. Use this option for"
          + " a member that will never run again.";

  @Mixin private final WaitOptions wait = new WaitOptions();

  @Parameters(arity = "1..*", paramLabel = "NAME", description = "Names or IDs of the members.")
  List<String> names = List.of();

  @Option(names = "--lost", description = LOST_HELP)
  boolean lost;

  @Override
  Outcome change(MemberClient client, Optional<LocalMembers> local)
      throws IOException, InterruptedException {
    ChangeMonitor monitor = monitor(client, wait);
    MemberListing before = client.list(false);
    List<ClusterMember> members = new ArrayList<>();
    for (String name : String.join(",", names).split(",", -1)) {
      find(before, name).filter(found -> !members.contains(found)).ifPresent(members::add);
    }
    if (local.isPresent()) {
      members.forEach(local.get()::requireNoStandaloneCache);
    }
    var request =
        RemoveMemberRequest.newBuilder().setMember(String.join(",", names)).setLost(lost).build();
    MemberChange change = client.change(stub -> stub.remove(request));
    if (!change.getWarning().isEmpty()) {
      output().note("warning: " + change.getWarning());
    }
    if (members.isEmpty()) {
      members.add(change.getMember()); // The first list was stale.
    }
    String labels = String.join(", ", members.stream().map(Listings::label).toList());
    List<String> next = new ArrayList<>();
    if (wait.noWait) {
      members.forEach(member -> next.addAll(duringRemoval(member, local)));
      List<String> steps = next.stream().distinct().toList();
      return new Outcome("removing " + labels, change.getMember(), false, steps, Map.of());
    }
    MemberListing listing = change.getListing();
    for (ClusterMember member : members) {
      listing = monitor.awaitRemoval(listing, member.getId());
      next.add(afterRemoval(member, local));
    }
    return new Outcome(
        "removed " + labels + " (" + Listings.summary(listing) + ")",
        Listings.withId(listing, change.getMember().getId()),
        true,
        next,
        Map.of());
  }
}
