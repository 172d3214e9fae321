package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.application.Application;
import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.apichaos.drill.Drill;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.ReportLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran chaos api}. */
@Command(
    name = "api",
    mixinStandardHelpOptions = true,
    description = {
      "Tests the Java API in three application processes.",
      "The applications use maps, locks, an election, a job and a near cache."
          + " The test kills, pauses and partitions applications and nodes, drops replies, and"
          + " deletes a node's data. It injects each fault at least once.",
      "Drills on a second cluster follow: a silent connection, a crowd of threads, a long cache"
          + " outage, a cluster that returns empty, and a full store."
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
      names = "--drills",
      split = ",",
      paramLabel = "DRILL",
      description =
          "Drills to run: silent, crowd, outage, empty or full. With only one of --faults and"
              + " --drills, the other part is left out.")
  private Set<Drill> drills = new HashSet<>();

  @Spec private @Nullable CommandSpec command;

  /** The names of all guarantees and drills. */
  private enum Bug {
    MAP,
    COUNTER,
    FENCING,
    RELEASE,
    JOB,
    WATCH,
    CACHE,
    SILENT,
    CROWD,
    OUTAGE,
    EMPTY,
    FULL
  }

  @Option(
      names = "--plant",
      split = ",",
      paramLabel = "GUARANTEE",
      description =
          "Plant a bug in the applications against each of these guarantees:"
              + " map, counter, fencing, release, job, watch or cache, or against a drill."
              + " The run is then expected to fail.")
  private Set<Bug> planted = new HashSet<>();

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
    boolean hasFaults =
        Objects.requireNonNull(command).commandLine().getParseResult().hasMatchedOption("--faults");
    Set<Guarantee> broken = plantedAmong(Guarantee.values());
    Set<Drill> selected =
        new HashSet<>(drills.isEmpty() && !hasFaults ? List.of(Drill.values()) : drills);
    selected.addAll(plantedAmong(Drill.values()));
    List<String> lines = new ArrayList<>();
    Findings findings = Findings.NONE;
    if (hasFaults || drills.isEmpty() || embedded || !broken.isEmpty()) {
      Report report =
          ApiRun.run(new ApiPlan(settings, application, embedded, faults, broken, keep), progress);
      lines.addAll(report.lines());
      findings = report.findings();
    }
    if (!selected.isEmpty()) {
      var report =
          new ReportLines(ApiRun.LABEL_WIDTH, List.of("api: drills with a client of 3 nodes"));
      Findings found = Findings.NONE;
      for (var result :
          Drill.run(settings, selected, plantedAmong(Drill.values()), keep, progress).entrySet()) {
        String title = result.getKey().title();
        report.add(title, "%s", result.getValue().summary());
        found = found.plus(result.getValue().findings().prefixed(title + ": "));
      }
      lines.addAll(report.addVerdict(found, null, "").lines());
      findings = findings.plus(found);
    }
    return new Report(lines, findings);
  }

  private <T extends Enum<T>> Set<T> plantedAmong(T[] checks) {
    return Stream.of(checks)
        .filter(check -> planted.contains(Bug.valueOf(check.name())))
        .collect(Collectors.toSet());
  }
}
