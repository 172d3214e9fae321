package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran proj}. */
public final class ProjectionSubcommands {

  private ProjectionSubcommands() {}

  public static Subcommand of(Console console) {
    return new Subcommand(
        "proj",
        ProjectionCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new ProjectionListCommand(console)),
            Subcommand.leaf("explain", () -> new ExplainCommand(console)),
            Subcommand.leaf("run", () -> new RunCommand(console)),
            Subcommand.leaf("rebuild", () -> new RebuildCommand(console)),
            Subcommand.leaf("retry", () -> new RetryCommand(console)),
            Subcommand.leaf("reset", () -> new ResetCommand(console))));
  }
}
