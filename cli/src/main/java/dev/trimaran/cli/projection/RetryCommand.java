package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.projection.Projection;
import java.nio.file.Files;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran proj retry} and {@code trimaran proj skip}. */
abstract class RetryCommand extends ConsoleCommand {
  private static final String STREAM = "Name of the stream whose event has failed.";
  private static final String BY_NAME =
      "Instead of FILE, you can give the projection's name. The request is then stored in the"
          + " database, and the application executes it when it runs. That works for projections in"
          + " Java, and with every kind of event log.";

  @Command(
      name = "retry",
      description = {
        "Processes an event that has failed, and then the events that wait for it.",
        BY_NAME
      },
      footer = {
        "",
        "Examples:",
        "  trimaran proj retry balances.sql account-7 --db jdbc:sqlite:bank.db",
        "  trimaran proj retry balances --all --db jdbc:sqlite:bank.db"
      })
  static final class Retry extends RetryCommand {
    @Parameters(index = "1", arity = "0..1", paramLabel = "STREAM", description = STREAM)
    @Nullable String stream;

    @Option(names = "--all", description = "Retry all failed events.")
    boolean all;

    @Option(names = "--skip", description = "Skip the event that failed, like the subcommand skip.")
    boolean skip;

    @Override
    public void run() {
      WorkerOutput.checkRetry("proj", stream != null, all, skip);
      if (stream != null) {
        release(stream, skip);
      } else {
        retryAll();
      }
    }
  }

  @Command(
      name = "skip",
      description = {
        "Continues without an event that has failed. Later rebuilds omit the event too.",
        BY_NAME
      },
      footer = {"", "Example:", "  trimaran proj skip balances account-7 --db jdbc:sqlite:bank.db"})
  static final class Skip extends RetryCommand {
    @Parameters(index = "1", arity = "0..1", paramLabel = "STREAM", description = STREAM)
    @Nullable String stream;

    @Option(names = "--all", description = "Skip all failed events.")
    boolean all;

    @Mixin private final Confirmation confirmation = new Confirmation();

    @Override
    public void run() {
      WorkerOutput.checkKeyOrAll("proj skip", stream != null, all);
      if (stream != null) {
        release(stream, true);
      } else {
        skipAll(confirmation);
      }
    }
  }

  @Mixin private final ProjectorOptions projector = new ProjectorOptions();
  @Mixin private final EventOptions connection = new EventOptions();

  private boolean isByName() {
    return (!Files.exists(projector.file) || Files.isDirectory(projector.file))
        && !projector.file.toString().endsWith(".sql");
  }

  void retryAll() {
    if (isByName()) {
      String name = projector.file.toString();
      WorkerOutput.printRequests(
          output(), name, "stream", projector.database.admin(admin -> admin.retryAll(name)), false);
      return;
    }
    Projection projection = projector.projection(output());
    int streams = projector.database.state(projection.name()).quarantined().size();
    DatabaseOptions.translateErrors(() -> {
      try (EventLog log = connection.connect().log()) {
        return projector.projector(log).retryAll(projection);
      }
    });
    projector.database.requireComplete(projection.name());
    output().result(Map.of("retried", streams), "OK");
  }

  void skipAll(Confirmation confirmation) {
    Projection projection = isByName() ? null : projector.projection(output());
    String name = projection == null ? projector.file.toString() : projection.name();
    WorkerStatus status = projector.database.admin(admin -> admin.status(name));
    confirmation.require(console(), WorkerOutput.skipLoss(status));
    if (projection == null) {
      WorkerOutput.printRequests(
          output(), name, "stream", projector.database.admin(admin -> admin.skipAll(name)), true);
      return;
    }
    DatabaseOptions.translateErrors(() -> {
      try (EventLog log = connection.connect().log()) {
        status.stuck().forEach(each -> projector.projector(log).skip(projection, each.key()));
        return true;
      }
    });
    output().result(Map.of("skipped", status.stuck().size()), "OK");
  }

  void release(String stream, boolean skip) {
    String name = projector.file.toString();
    if (isByName()) {
      Stuck stuck =
          projector.database.admin(admin ->
              WorkerOutput.request(admin, admin.status(name).name(), stream, skip, "proj"));
      WorkerOutput.printRequest(output(), name, "stream", stuck, skip);

      return;
    }
    Projection projection = projector.projection(output());
    if (projector.database.state(projection.name()).quarantined().stream()
        .noneMatch(each -> each.stream().equals(stream))) {
      throw TrimaranException.wrongState(
          "NOT_FOUND",
          "the stream " + stream + " has no failed event in " + projection.name(),
          "list the failed events with: trimaran proj explain " + projection.name() + " --db URL");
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
