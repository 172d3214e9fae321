package dev.trimaran.cli.member;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran member}. */
public final class MemberSubcommands {

  private MemberSubcommands() {}

  public static Subcommand of(Console console) {
    return new Subcommand(
        "member",
        MemberCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new MemberListCommand(console)),
            Subcommand.leaf("add", () -> new Addition.Add(console)),
            Subcommand.leaf("replace", () -> new Addition.Replace(console)),
            Subcommand.leaf("promote", () -> new PromoteCommand(console)),
            Subcommand.leaf("remove", () -> new RemoveCommand(console)),
            Subcommand.leaf("update", () -> new UpdateCommand(console))));
  }
}
