package dev.trimaran.chaos.process;

import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.events.EventPlan;
import dev.trimaran.chaos.process.events.EventReport;
import dev.trimaran.chaos.process.events.EventRun;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran chaos events}. */
@Command(
    name = "events",
    mixinStandardHelpOptions = true,
    description = {
      "Kills nodes of the event store under load.",
      "While clients append and subscribe, the test alternates between killing the leader and"
          + " deleting the data of a follower. At the end, it kills all nodes at the same time,"
          + " restarts them and checks their events."
    },
    footer = {"", "Example:", "  trimaran chaos events --seconds 120"})
final class EventsCommand implements Callable<Integer> {

  @Mixin private final RunOptions.Timed options = new RunOptions.Timed();

  @Option(
      names = "--pause",
      converter = Durations.Millis.class,
      paramLabel = "MS",
      defaultValue = "10",
      description =
          "Time that each writing client waits between two appends, in milliseconds (default:"
              + " ${DEFAULT-VALUE}).")
  private Duration pause = Duration.ZERO;

  @Option(names = "--keep", description = "Keep the logs and data even if the run passes.")
  private boolean keep;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    EventReport report = EventRun.run(Main.validPlan(spec, this::plan));
    return Main.printReport(spec, report.lines(), report.findings());
  }

  private EventPlan plan() {
    return new EventPlan(
        Program.server(options.launcher),
        options.length(),
        options.every(),
        pause,
        options.seed,
        keep,
        options.directory);
  }
}
