package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.projection.Projection;
import java.nio.file.Files;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran proj retry} and {@code trimaran proj skip}. */
abstract class RetryCommand extends ConsoleCommand {
  private static final String ORDER =
      "The stream's events are applied after later events of other streams. If several streams"
          + " change the same rows, rebuild the projection afterward.";
  private static final String BY_NAME =
      "Instead of FILE, you can give the projection's name. The request is then stored in the"
          + " database, and the application executes it when it runs. That works for projections in"
          + " Java, and with every kind of event log.";

  @Command(
      name = "retry",
      description = {
        "Reprocesses the events of a quarantined stream in order.",
        "A stream is quarantined (set aside) when the projection fails to process one of its events.",
        ORDER,
        BY_NAME
      },
      footer = {
        "",
        "Example:",
        "  trimaran proj retry balances.sql account-7 --db jdbc:sqlite:bank.db"
      })
  static final class Retry extends RetryCommand {
    @Option(names = "--skip", description = "Skip the event that failed, like the subcommand skip.")
    boolean skip;

    @Override
    public void run() {
      release(skip);
    }
  }

  @Command(
      name = "skip",
      description = {"Continues a quarantined stream without the event that failed.", BY_NAME},
      footer = {"", "Example:", "  trimaran proj skip balances account-7 --db jdbc:sqlite:bank.db"})
  static final class Skip extends RetryCommand {
    @Override
    public void run() {
      release(true);
    }
  }

  @Mixin private final ProjectorOptions projector = new ProjectorOptions();
  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(index = "1", paramLabel = "STREAM", description = "Name of the quarantined stream.")
  String stream = "";

  void release(boolean skip) {
    String name = projector.file.toString();
    if ((!Files.exists(projector.file) || Files.isDirectory(projector.file))
        && !name.endsWith(".sql")) {
      Stuck stuck =
          projector.database.admin(admin ->
              WorkerOutput.request(admin, admin.status(name).name(), stream, skip, "proj"));
      WorkerOutput.printRequest(output(), name, "stream", stuck, skip);
      output().note(ORDER);
      return;
    }
    Projection projection = projector.projection(output());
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
    output().note(ORDER);
  }
}
