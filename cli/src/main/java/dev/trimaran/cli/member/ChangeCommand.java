package dev.trimaran.cli.member;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import dev.trimaran.operations.member.ChangeMonitor;
import dev.trimaran.operations.member.WaitLimit;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** The options and the output that all membership changes share. */
abstract class ChangeCommand extends ConsoleCommand {

  static final String FOLLOW = "follow the progress with trimaran member list";

  @Mixin final MemberOptions options = new MemberOptions();

  /**
   * The result of a change.
   *
   * @param member the member that was added or changed
   * @param isComplete whether the cluster has finished the change
   * @param next the steps that are left to the operator
   * @param details further fields for JSON and YAML output
   */
  record Outcome(
      String summary,
      ClusterMember member,
      boolean isComplete,
      List<String> next,
      Map<String, Object> details) {}

  /** Requests the change, and waits for it if the options say so. */
  abstract Outcome change(MemberClient client, Optional<LocalMembers> local)
      throws IOException, InterruptedException;

  @Override
  public final void run() throws IOException, InterruptedException {
    try (MemberClient client = options.open()) {
      Outcome outcome = change(client, options.local());
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("member", Listings.data(outcome.member()));
      data.put("complete", outcome.isComplete());
      data.putAll(outcome.details());
      data.put("next", outcome.next());
      output()
          .result(
              data,
              out -> {
                out.println(outcome.summary());
                outcome.next().forEach(step -> out.println("  next: " + step));
              });
    }
  }

  final ChangeMonitor monitor(MemberClient client, WaitOptions wait) {
    return new ChangeMonitor(client, new ProgressLine(output()), new WaitLimit(wait.limit(), null));
  }

  /** Finds a member by the name or the ID that the user typed. */
  static Optional<ClusterMember> find(MemberListing listing, String nameOrId) {
    return Listings.named(listing, nameOrId)
        .or(() ->
            Listings.current(listing).stream()
                .filter(member -> Long.toHexString(member.getId()).equalsIgnoreCase(nameOrId))
                .findFirst());
  }

  /**
   * Records a completed removal in the local cluster's directory, and returns the advice to delete
   * the member's data. A removed node keeps the keys of data subjects, and a later erasure cannot
   * reach its disk.
   */
  static String afterRemoval(ClusterMember removed, Optional<LocalMembers> local)
      throws IOException, InterruptedException {
    if (local.isPresent()) {
      local.get().removed(removed);
    }
    return "delete "
        + dataDirectory(removed, local)
        + ": it still holds the cluster's data and encryption keys, which trimaran stream forget"
        + " can no longer erase";
  }

  /** Returns the advice for a removal that is still in progress. */
  static List<String> duringRemoval(ClusterMember leaving, Optional<LocalMembers> local) {
    return List.of(
        FOLLOW,
        "when "
            + Listings.label(leaving)
            + " has left the list, delete "
            + dataDirectory(leaving, local)
            + ", which holds the cluster's data and encryption keys");
  }

  private static String dataDirectory(ClusterMember member, Optional<LocalMembers> local) {
    return local
        .flatMap(cluster -> cluster.dataDirectory(member))
        .map(Path::toString)
        .orElse("the data directory of " + Listings.label(member));
  }
}
