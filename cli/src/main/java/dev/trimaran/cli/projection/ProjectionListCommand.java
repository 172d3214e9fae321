package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.status.Lag;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  @Mixin private final LagOptions log = new LagOptions();

  @Override
  public void run() {
    List<ProjectionState> states = database.states();
    Map<String, Lag> lags = log.measure(database, states);
    output()
        .result(
            Map.of(
                "projections",
                states.stream().map(state -> ExplainCommand.data(state, lags)).toList()),
            out -> print(out, states, lags));
  }

  private void print(PrintStream out, List<ProjectionState> states, Map<String, Lag> lags) {
    List<String> titles =
        new ArrayList<>(
            List.of("NAME", "VERSION", "POSITION", "WORKERS", "QUARANTINED", "EFFECTS"));
    if (log.isSet()) {
      titles.addAll(List.of("LAG", "OLDEST"));
    }
    var table = new Table(titles.toArray(String[]::new));
    for (ProjectionState state : states) {
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  state.name(),
                  state.version(),
                  state.position(),
                  state.parts(),
                  state.quarantined().size(),
                  state.effects()));
      if (log.isSet()) {
        Optional<Lag> lag = Optional.ofNullable(lags.get(state.name()));
        cells.addAll(List.of(LagOutput.inputs(lag), LagOutput.age(lag)));
      }
      table.row(cells.toArray());
    }
    table.print(out);
  }
}
