package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.application.Application;
import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.chaos.process.TimedScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran chaos api}. */
@Command(
    name = "api",
    mixinStandardHelpOptions = true,
    description = {
      "Tests the Java API in three application processes.",
      "The applications use maps, locks, an election, a job and a near cache."
          + " The test kills, pauses and partitions applications and nodes, drops replies, and"
          + " deletes a node's data. It injects each fault at least once."
    },
    footer = {"", "Example:", "  trimaran chaos api --embedded --seconds 120"})
public final class ApiCommand extends TimedScenario {

  @Option(
      names = "--embedded",
      description = "Run a member inside each application, instead of three separate servers.")
  private boolean embedded;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      defaultValue = "kill,wipe,pause,cut,replies",
      description =
          "Faults to inject (default: ${DEFAULT-VALUE}). Without pause or cut, no application"
              + " loses a lock, so the run is inconclusive.")
  private Set<Fault> faults = new HashSet<>();

  @Option(
      names = "--plant",
      split = ",",
      paramLabel = "GUARANTEE",
      description =
          "Plant a bug in the applications against each of these guarantees:"
              + " map, counter, fencing, release, job, watch or cache."
              + " The run is then expected to fail.")
  private Set<Guarantee> planted = new HashSet<>();

  @Option(names = "--keep", description = "Keep the logs, data and history even if the run passes.")
  private boolean keep;

  @Override
  protected Report run(Settings settings, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<String> application =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:MetaspaceSize=128m",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            Application.class.getName());
    return ApiRun.run(
        new ApiPlan(settings, application, embedded, faults, planted, keep), progress);
  }
}
