package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran proj retry}. */
@Command(
    name = "retry",
    description = {
      "Reprocesses the events of a quarantined stream in order.",
      "A stream is quarantined (set aside) when the projection fails to process one of its events."
    },
    footer = {
      "",
      "Example:",
      "  trimaran proj retry balances.sql account-7 --db jdbc:sqlite:bank.db"
    })
final class RetryCommand extends ConsoleCommand {

  @Mixin private final ProjectorOptions projector = new ProjectorOptions();
  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(index = "1", paramLabel = "STREAM", description = "Name of the quarantined stream.")
  String stream = "";

  @Option(names = "--skip", description = "Skip the event that failed.")
  boolean skip;

  @Override
  public void run() {
    Projection projection = projector.projection();
    if (projector.database.state(projection.name()).quarantined().stream()
        .noneMatch(each -> each.stream().equals(stream))) {
      throw TrimaranException.wrongState(
          "NOT_FOUND",
          "the stream " + stream + " is not in quarantine in " + projection.name(),
          "list the quarantined streams with: trimaran proj explain "
              + projection.name()
              + " --db URL");
    }
    DatabaseOptions.translateErrors(() -> {
      try (EventLog log = connection.connect().log()) {
        if (skip) {
          projector.projector(log).skip(projection, stream);
        } else {
          projector.projector(log).retry(projection, stream);
        }
        return true;
      }
    });
    output().result(Map.of("stream", stream, "quarantined", false), "OK");
  }
}
