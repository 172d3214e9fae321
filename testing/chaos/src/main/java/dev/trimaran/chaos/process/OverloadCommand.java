package dev.trimaran.chaos.process;

import dev.trimaran.chaos.process.overload.OverloadPlan;
import dev.trimaran.chaos.process.overload.OverloadRun;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran chaos overload}. */
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    description = {
      "Overloads three full nodes that have all roles and a heap of 256 MB each.",
      "Clients send large requests, subscribe in large numbers, stop reading and open thousands of"
          + " connections. The mix and its target node change at the interval of --every. No node may"
          + " exit, lose an acknowledged write or leave a probe unanswered."
    },
    footer = {"", "Example:", "  trimaran chaos overload --seconds 1200"})
final class OverloadCommand extends TimedScenario {

  @Option(names = "--keep", description = "Keep the logs and data even if the run passes.")
  private boolean keep;

  @Override
  protected Report run(Settings settings, Consumer<String> progress)
      throws IOException, InterruptedException {
    var plan =
        new OverloadPlan(
            settings.server(),
            settings.length(),
            settings.every(),
            settings.seed(),
            keep,
            settings.directory());
    OverloadRun.Result result = OverloadRun.run(plan, progress);
    return new Report(result.lines(), result.findings());
  }
}
