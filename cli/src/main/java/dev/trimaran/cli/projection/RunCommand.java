package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.cli.stream.EventOptions;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.QuarantineException;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.operations.model.ProgressListener.Unit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran proj run}. */
@Command(
    name = "run",
    description = {
      "Runs a projection to keep its read model up to date.",
      "Runs until you press Ctrl-C, unless --once is given. Creates the database file"
          + " if it does not exist."
    },
    footer = {"", "Example:", "  trimaran proj run balances.sql --db jdbc:sqlite:bank.db"})
final class RunCommand extends ConsoleCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Mixin private final ProjectorOptions projector = new ProjectorOptions();
  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final WorkersOption workers = new WorkersOption();

  @Option(
      names = "--once",
      description =
          "Process the events that exist now, and then exit. The command fails if an event has failed.")
  boolean once;

  @Override
  public void run() {
    Projection projection = projector.projection(output());
    DatabaseOptions.translateErrors(() -> {
      try (EventLog log = connection.connect().log();
          RunningProjection running =
              projector.projector(log, projection, output()).async(projection, workers.count)) {
        // On Ctrl-C, close the projection to release its lease.
        var stop = new Thread(running::close);
        Runtime.getRuntime().addShutdownHook(stop);
        follow(log, running, projection.name());
        Runtime.getRuntime().removeShutdownHook(stop);
      }
      return true;
    });
    projector.database.requireComplete(projection.name());
  }

  /**
   * Shows progress until the projection has caught up. Unless {@code --once} is given, this method
   * then keeps running and reports failures.
   *
   * @throws ProjectionException if {@code --once} is given and the projection has failed
   *     permanently
   */
  void follow(EventLog log, RunningProjection running, String name) throws InterruptedException {
    long last = log.read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate()).last();
    String lastReported = "";
    try (var progress = new ProgressLine(output())) {
      // The last event may be in quarantine, which the caller reports.
      while (!running.await(last, POLL_INTERVAL) && running.position() <= last) {
        if (running.position() >= 0) {
          progress.count("catching up", running.position(), last + 1, Unit.EVENTS);
        }
        failIfPermanent(running, name);
        lastReported = reportFailure(running.failure(), lastReported);
      }
    }
    // The tables may be up to date although another version of the projection has written them.
    failIfPermanent(running, name);
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("projection", name);
    data.put("position", running.position());
    output().result(data, name + " has processed all events before position " + running.position());
    while (!once) {
      var _ = running.await(Long.MAX_VALUE - 1, POLL_INTERVAL);
      lastReported = reportFailure(running.failure(), lastReported);
    }
  }

  private void failIfPermanent(RunningProjection running, String name) {
    Throwable failure = running.failure().filter(Projector::isPermanent).orElse(null);
    if (once && failure != null) {
      throw new ProjectionException(name + " cannot continue: " + failure.getMessage(), failure);
    }
  }

  /**
   * Prints the current failure unless it was the last failure printed. Returns the failure's
   * message, or an empty string if there is no failure.
   */
  private String reportFailure(Optional<Throwable> failure, String lastReported) {
    String message = failure.map(Throwable::getMessage).orElse("");
    if (!message.isEmpty() && !message.equals(lastReported)) {
      boolean waits =
          failure
              .filter(each ->
                  each instanceof QuarantineException || each instanceof ProjectionException)
              .isPresent();
      output()
          .note(
              "trimaran: "
                  + DatabaseOptions.withoutPassword(message)
                  + (waits ? "" : "; trying again"));
    }
    return message;
  }
}
