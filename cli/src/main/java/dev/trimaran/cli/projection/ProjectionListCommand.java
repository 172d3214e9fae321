package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran proj list}. */
@Command(
    name = "list",
    description =
        "Lists the projections in a database and how far each has processed the event log.",
    footer = {"", "Example:", "  trimaran proj list --db jdbc:sqlite:bank.db"})
final class ProjectionListCommand implements Runnable {

  private final Console console;

  @Mixin private final DatabaseOptions database = new DatabaseOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  ProjectionListCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    List<ProjectionState> states = database.states();
    output
        .on(console)
        .result(
            Map.of("projections", states.stream().map(ExplainCommand::data).toList()),
            out -> print(out, states));
  }

  private static void print(PrintStream out, List<ProjectionState> states) {
    var table = new Table("NAME", "VERSION", "POSITION", "WORKERS", "QUARANTINED", "EFFECTS");
    for (ProjectionState state : states) {
      table.row(
          state.name(),
          state.version(),
          state.position(),
          state.parts(),
          state.quarantined().size(),
          state.effects());
    }
    table.print(out);
  }
}
