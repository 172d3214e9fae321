package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.projection.Quarantined;
import dev.trimaran.events.toolkit.status.Lag;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran proj explain}. */
@Command(
    name = "explain",
    description = {
      "Shows a projection's tables, position and failed events.",
      "A projection stops at an event that fails. With several workers or the line '-- independent"
          + " streams', it quarantines (sets aside) only the event's stream."
    },
    footer = {"", "Example:", "  trimaran proj explain balances --db jdbc:sqlite:bank.db"})
final class ExplainCommand extends ConsoleCommand {

  @Mixin private final NamedProjection projection = new NamedProjection();
  @Mixin private final LagOptions log = new LagOptions();

  @Override
  public void run() {
    ProjectionState state = projection.state();
    WorkerStatus status = projection.database.admin(admin -> admin.status(state.name()));
    Map<String, Lag> lags = log.measure(projection.database, List.of(state));
    Map<String, Object> data = data(state, lags);
    WorkerOutput.addProblems(data, "stream", status);
    output()
        .result(
            data,
            out -> {
              print(out, state, Optional.ofNullable(lags.get(state.name())));
              WorkerOutput.printProblems(out, status);
            });
  }

  static Map<String, Object> data(ProjectionState state, Map<String, Lag> lags) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("name", state.name());
    data.put("version", state.version());
    data.put("generation", state.generation());
    data.put("tables", state.tables());
    data.put("position", state.position());
    data.put("workers", state.parts());
    data.put("quarantined", state.quarantined().stream().map(ExplainCommand::data).toList());
    data.put("effects", state.effects());
    Optional.ofNullable(lags.get(state.name())).ifPresent(lag -> LagOutput.add(data, lag));
    return data;
  }

  private static Map<String, Object> data(Quarantined stream) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("stream", stream.stream());
    data.put("revision", stream.revision());
    data.put("position", stream.position());
    data.put("error", stream.error());
    return data;
  }

  private void print(PrintStream out, ProjectionState state, Optional<Lag> lag) {
    out.printf(Locale.ROOT, "%s, version %d%n", state.name(), state.version());
    for (String table : state.tables()) {
      out.printf(Locale.ROOT, "  %s is a view of %s_g%d%n", table, table, state.generation());
    }
    out.printf(
        Locale.ROOT, "  all events before position %d have been processed%n", state.position());
    if (log.isSet()) {
      out.println("  lag in events: " + LagOutput.inputs(lag) + ", oldest: " + LagOutput.age(lag));
    }
    out.printf(Locale.ROOT, "  %d effects are waiting to be delivered%n", state.effects());
    if (state.quarantined().isEmpty()) {
      out.println("  no stream is in quarantine");
      return;
    }
    boolean isStopped =
        state.parts() == 1 && state.quarantined().getLast().position() == state.position();
    out.println(
        isStopped
            ? "  the projection has stopped at the last of these events:"
            : "  streams in quarantine, each with its first unprocessed revision:");
    var table = new Table("    STREAM", "REVISION", "ERROR");
    state
        .quarantined()
        .forEach(each ->
            table.row(
                "    " + WorkerOutput.oneLine(each.stream()),
                each.revision(),
                WorkerOutput.oneLine(each.error())));
    table.print(out);
    out.println(
        "  next: trimaran proj retry NAME STREAM (or proj skip, to omit the event that failed)");
  }
}
