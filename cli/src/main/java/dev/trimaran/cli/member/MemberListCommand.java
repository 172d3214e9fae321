package dev.trimaran.cli.member;

import static dev.trimaran.cli.output.Table.orDash;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran member list}. */
@Command(
    name = "list",
    description = {
      "Lists the members of the cluster, with their states and addresses.",
      "Also shows what each change in progress is waiting for, and how many voters may"
          + " fail. This subcommand also works with etcd."
    },
    footer = {"", "Example:", "  trimaran member list -o json"})
final class MemberListCommand extends ConsoleCommand {

  @Mixin private final MemberOptions options = new MemberOptions();

  @Override
  public void run() {
    MemberListing listing;
    try (MemberClient client = options.open()) {
      listing = client.list(false);
    } catch (TrimaranException e) {
      if (!e.is(Rejected.Reason.UNSUPPORTED)) {
        throw e;
      }
      printEtcdMembers();
      return;
    }
    List<ClusterMember> members = Listings.current(listing);
    List<Map<String, Object>> entries = new ArrayList<>();
    for (ClusterMember member : members) {
      Map<String, Object> entry = Listings.data(member);
      entry.put("reachable", member.getReachable());
      entry.put("release", member.getRelease());
      entries.add(entry);
    }
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("members", entries);
    data.put("voters", Listings.voters(listing).size());
    data.put("tolerated_failures", Listings.toleratedFailures(listing));
    output()
        .result(
            data,
            out -> {
              table(members).print(out);
              out.println(Listings.summary(listing));
            });
  }

  /** Lists the members of etcd, which lacks the member service. */
  private void printEtcdMembers() {
    List<ClusterMember> members =
        options.connect().execute(false, KvClient::members).getMembersList().stream()
            .map(member ->
                ClusterMember.newBuilder()
                    .setId(member.getID())
                    .setName(member.getName())
                    .addAllPeerUrls(member.getPeerURLsList())
                    .addAllClientUrls(member.getClientURLsList())
                    .setState(member.getIsLearner() ? MemberState.LEARNER : MemberState.VOTER)
                    .build())
            .toList();
    output()
        .result(
            Map.of("members", members.stream().map(Listings::data).toList()),
            table(members)::print);
  }

  /** The first five columns keep their places, because scripts may select them. */
  private static Table table(List<ClusterMember> members) {
    Table table =
        new Table(
            "ID", "NAME", "PEER ADDRESSES", "CLIENT ADDRESSES", "LEARNER", "STATE", "WAITS FOR");
    for (ClusterMember member : members) {
      table.row(
          Long.toHexString(member.getId()),
          orDash(member.getName()),
          String.join(",", member.getPeerUrlsList()),
          orDash(String.join(",", member.getClientUrlsList())),
          member.getState() == MemberState.LEARNER,
          Listings.state(member),
          member.getWaitsFor());
    }
    return table;
  }
}
