package dev.trimaran.cli.member;

import dev.trimaran.cli.model.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran member}, the parent of the membership subcommands. */
@Command(
    name = "member",
    description = {
      "Lists, adds, replaces and removes the members of a cluster.",
      "A change applies to the key-value store, the event store and the cache together."
          + " The cluster carries it out automatically, so interrupting a command does no"
          + " harm.",
      "A malformed name or address gives exit code 2, and any other rejected change"
          + " gives exit code 4. In JSON, a change prints 'member', 'complete' and the"
          + " remaining steps in 'next'. If the new node is not running, 'start_command' holds"
          + " the command that starts it."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran member list",
      "  trimaran member replace n2 n4 10.0.0.4:2380"
    })
public final class MemberCommand {

  private MemberCommand() {}

  public static Subcommand tree() {
    return new Subcommand(
        "member",
        MemberCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new MemberListCommand()),
            Subcommand.leaf("add", () -> new Addition.Add()),
            Subcommand.leaf("replace", () -> new Addition.Replace()),
            Subcommand.leaf("promote", () -> new PromoteCommand()),
            Subcommand.leaf("remove", () -> new RemoveCommand()),
            Subcommand.leaf("update", () -> new UpdateCommand())));
  }
}
