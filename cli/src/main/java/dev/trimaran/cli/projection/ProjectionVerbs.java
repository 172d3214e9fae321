package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Verb;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran proj}. */
public final class ProjectionVerbs {

  private ProjectionVerbs() {}

  public static Verb of(Console console) {
    return new Verb(
        "proj",
        ProjectionCommand::new,
        List.of(
            Verb.leaf("list", () -> new ProjectionListCommand(console)),
            Verb.leaf("explain", () -> new ExplainCommand(console)),
            Verb.leaf("run", () -> new RunCommand(console)),
            Verb.leaf("rebuild", () -> new RebuildCommand(console)),
            Verb.leaf("retry", () -> new RetryCommand(console)),
            Verb.leaf("reset", () -> new ResetCommand(console))));
  }
}
