package dev.trimaran.cli.member;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.member.Listings;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import dev.trimaran.operations.member.ChangeMonitor;
import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran member add} and {@code trimaran member replace}. */
abstract class Addition extends ChangeCommand {

  private static final String NAME_HELP = "Name of the new member, as given to its --name.";
  private static final String ADDRESS_HELP =
      "Address at which the other members reach the new member's peer port. Omit NAME"
          + " and ADDRESS to start the next node of the local cluster, up to n16. A node that"
          + " you start yourself is not managed by up, ps and down.";
  private static final String WAITING_HELP =
      "If the new node is not running yet, this command prints the command that starts it and"
          + " returns. Otherwise it shows the progress until the change is complete.";

  /** How long to wait for a node that is already running. Such a node asks to join every second. */
  private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(3);

  private static final String EXISTING_ADVICE =
      "set --initial-cluster-state existing on the founding members, so that a founder that loses"
          + " its disk cannot start a second cluster";

  @Mixin private final WaitOptions wait = new WaitOptions();

  @Option(
      names = "--wait",
      description =
          "Wait even if the new node is not running yet. By default, the command returns if"
              + " the node does not connect within 3 seconds.")
  boolean alwaysWait;

  /** {@code trimaran member add}. */
  @Command(
      name = "add",
      description = {
        "Adds a member to the cluster.",
        "The new member copies the data first, and becomes a voter once it has caught up."
            + " Until then it does not count toward a quorum, so a mistyped address does no"
            + " harm.",
        WAITING_HELP
      },
      footer = {
        "",
        "Examples:",
        "  trimaran member add n4 10.0.0.4:2380 --endpoints 10.0.0.1:2379",
        "  trimaran member add --learner"
      })
  static final class Add extends Addition {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = NAME_HELP)
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ADDRESS", description = ADDRESS_HELP)
    String address = "";

    @Option(
        names = "--learner",
        description = "Keep the member a learner, which does not vote, until it is promoted.")
    boolean learner;

    @Override
    Outcome change(MemberClient client, Optional<LocalMembers> local)
        throws IOException, InterruptedException {
      return add(client, local, request(name, address).setLearner(learner).build());
    }
  }

  /** {@code trimaran member replace}. */
  @Command(
      name = "replace",
      description = {
        "Replaces a member with a new one.",
        "The old member leaves in the same step in which the new member becomes a voter. The old"
            + " member may be running or down.",
        WAITING_HELP
      },
      footer = {
        "",
        "Examples:",
        "  trimaran member replace n2 n4 10.0.0.4:2380 --endpoints 10.0.0.1:2379",
        "  trimaran member replace n2"
      })
  static final class Replace extends Addition {

    @Parameters(
        index = "0",
        paramLabel = "OLD",
        description = "Name or ID of the member to replace.")
    String old = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = NAME_HELP)
    String name = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "ADDRESS", description = ADDRESS_HELP)
    String address = "";

    @Option(names = "--lost", description = RemoveCommand.LOST_HELP)
    boolean lost;

    @Override
    Outcome change(MemberClient client, Optional<LocalMembers> local)
        throws IOException, InterruptedException {
      if (old.isEmpty()) {
        throw usage("the name of the member to replace is empty");
      }
      AddMemberRequest request = request(name, address).setReplaces(old).setLost(lost).build();
      if (local.isPresent()) {
        find(client.list(false), old).ifPresent(local.get()::requireNoStandaloneCache);
      }
      return add(client, local, request);
    }
  }

  static AddMemberRequest.Builder request(String name, String address) {
    if (name.isEmpty() != address.isEmpty()) {
      throw usage("the new member needs both a name and a peer address, as in n4 10.0.0.4:2380");
    }
    return AddMemberRequest.newBuilder()
        .setName(name)
        .addAllPeerAddresses(address.isEmpty() ? List.of() : List.of(address.split(",", -1)));
  }

  static TrimaranException usage(String message) {
    return TrimaranException.usage(message, "trimaran member --help");
  }

  final Outcome add(MemberClient client, Optional<LocalMembers> local, AddMemberRequest request)
      throws IOException, InterruptedException {
    if (wait.noWait && alwaysWait) {
      throw WaitOptions.conflict("--wait");
    }
    ChangeMonitor monitor = monitor(client, wait);
    if (request.getName().isEmpty()) {
      LocalMembers.NewNode node =
          local
              .orElseThrow(() ->
                  usage("without a local cluster, the new member needs a name and a peer address"))
              .add(client, request);
      ClusterMember added = node.change().getMember();
      output().info("started " + added.getName());
      return wait.noWait
          ? new Outcome("added " + added.getName(), added, false, List.of(FOLLOW), Map.of())
          : follow(monitor, node.change(), local, node::requireAlive);
    }
    MemberChange change = client.change(stub -> stub.add(request));
    ClusterMember added = change.getMember();
    String command = JoinCommand.of(added, change.getListing());
    String start =
        "start " + added.getName() + " with the settings of the other members: " + command;
    if (alwaysWait) {
      output().info(start);
    }
    if (alwaysWait || !wait.noWait && monitor.awaitContact(added.getId(), CONTACT_TIMEOUT)) {
      return follow(monitor, change, local, () -> {});
    }
    List<String> next = new ArrayList<>(List.of(start));
    next.addAll(
        replaced(change).map(old -> duringRemoval(old, local)).orElseGet(() -> List.of(FOLLOW)));
    if (local.isEmpty()) {
      next.add(EXISTING_ADVICE);
    }
    String summary = "added " + added.getName() + " with the ID " + Long.toHexString(added.getId());
    return new Outcome(summary, added, false, next, Map.of("start_command", command));
  }

  private static Optional<ClusterMember> replaced(MemberChange change) {
    long id = change.getMember().getReplaces();
    return id == 0 ? Optional.empty() : Optional.of(Listings.withId(change.getListing(), id));
  }

  private static Outcome follow(
      ChangeMonitor monitor, MemberChange change, Optional<LocalMembers> local, Runnable check)
      throws IOException, InterruptedException {
    long id = change.getMember().getId();
    String name = change.getMember().getName();
    MemberListing listing = monitor.await(change.getListing(), List.of(id), check);
    ClusterMember member = Listings.withId(listing, id);
    if (member.getState() == MemberState.REMOVED) {
      throw TrimaranException.wrongState(
          "REMOVED", name + " was removed while it was joining", "trimaran member list");
    }
    List<String> next = new ArrayList<>();
    String summary = name + " is a " + Listings.state(member);
    if (member.getState() == MemberState.LEARNER) {
      summary += " and has caught up";
      next.add("make it a voter with trimaran member promote " + name);
    }
    ClusterMember old = replaced(change).orElse(null);
    if (old != null) {
      listing = monitor.awaitRemoval(listing, old.getId());
      summary += " and has replaced " + Listings.label(old);
      next.add(afterRemoval(old, local));
    }
    if (local.isEmpty()) {
      next.add(EXISTING_ADVICE);
    }
    return new Outcome(
        summary + " (" + Listings.summary(listing) + ")", member, true, next, Map.of());
  }
}
