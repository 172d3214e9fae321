package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran proj rebuild}. */
@Command(
    name = "rebuild",
    description = {
      "Rebuilds a read model from all events, without downtime.",
      "The command fills new tables while readers keep using the current tables, and then replaces"
          + " the current tables with the new ones. If the rebuild fails, the current tables are"
          + " unchanged."
    },
    footer = {"", "Example:", "  trimaran proj rebuild balances.sql --db jdbc:sqlite:bank.db"})
final class RebuildCommand extends ConsoleCommand {

  @Mixin private final ProjectorOptions projector = new ProjectorOptions();
  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final WorkersOption workers = new WorkersOption();

  @Override
  public void run() {
    Projection projection = projector.projection(output());
    projector.database.state(projection.name()); // Fails if the projection does not exist.
    DatabaseOptions.translateErrors(() -> {
      try (EventLog log = connection.connect().log();
          var progress = new ProgressLine(output())) {
        projector
            .projector(log, projection, output())
            .rebuild(
                projection,
                workers.count,
                now -> progress.count("rebuilding", now.position(), now.head(), Unit.EVENTS));
        return true;
      }
    });
    var state = projector.database.state(projection.name());
    output()
        .result(
            ExplainCommand.data(state, Map.of()),
            String.format(
                Locale.ROOT, "%s was rebuilt up to position %d", state.name(), state.position()));
  }
}
