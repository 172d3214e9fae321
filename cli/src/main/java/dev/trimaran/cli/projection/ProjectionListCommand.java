package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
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
final class ProjectionListCommand extends ConsoleCommand {

  @Mixin private final DatabaseOptions database = new DatabaseOptions();

  @Override
  public void run() {
    List<ProjectionState> states = database.states();
    output()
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
