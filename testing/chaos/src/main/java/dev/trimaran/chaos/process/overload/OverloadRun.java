package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.cluster.ViolationException;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.run.Schedule;
import dev.trimaran.chaos.process.run.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Fills a cluster, overloads it, and checks that it has survived and recovers. */
public final class OverloadRun {

  private static final int NODES = 3;
  private static final int HEAP_MB = 256;
  private static final String JAVA_OPTIONS = "TRIMARAN_JAVA_OPTS";
  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  /** The longest time for which a system may acknowledge no checked write. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

  /** The checked writes of a long run must fit into stores that are nearly full. */
  private static final int WRITES_PER_CLIENT = 3_000;

  private static final int LABEL_WIDTH = 13;

  /** The text of the report, and the findings that determine the exit code. */
  public record Result(List<String> lines, Findings findings) {}

  private final OverloadPlan plan;
  private final ClusterUnderTest cluster;
  private final Retries retries;
  private final List<Store> stores;
  private final List<CheckedWriter> writers;
  private final Waves waves;
  private final Monitors monitors = new Monitors();

  private OverloadRun(OverloadPlan plan, ClusterUnderTest cluster) {
    this.plan = plan;
    this.cluster = cluster;
    retries = new Retries(cluster.members(), TIMEOUT);
    stores = List.of(new KeyValueStore(), new EventStore(cluster.members()), new CacheStore());
    Duration pause = plan.duration().dividedBy(WRITES_PER_CLIENT).plusMillis(50);
    writers = stores.stream().map(store -> new CheckedWriter(store, retries, pause)).toList();
    List<Load> loads = new ArrayList<>(stores);
    loads.add(new HttpLoad());
    waves = new Waves(cluster, plan, loads);
  }

  /** Runs {@code plan} and stops all of its processes afterward. */
  public static Result run(OverloadPlan plan, Consumer<String> progress)
      throws IOException, InterruptedException {
    String options = System.getenv().getOrDefault(JAVA_OPTIONS, "") + " -Xmx" + HEAP_MB + "m";
    Program program = plan.program().withVariable(JAVA_OPTIONS, options.strip());
    var spec = new ClusterSpec(program, Set.of(Role.values()), NODES, 256, false, TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, plan.directory())) {
      return new OverloadRun(plan, cluster).run(progress);
    }
  }

  private Result run(Consumer<String> progress) throws IOException, InterruptedException {
    progress.accept("starting and filling the nodes");
    cluster.useFlags(monitors::add);
    for (Node node : cluster.members()) {
      cluster.restart(node);
    }
    List<Workload> workloads = new ArrayList<>(List.of(monitors, waves));
    workloads.addAll(writers);
    var keep = plan.keep() ? RunSettings.Keep.EVERYTHING : RunSettings.Keep.NOTHING;
    Schedule schedule =
        nemesis -> {
          overload(progress);
          progress.accept("waiting for the nodes to recover");
          awaitRecovery();
        };
    RunResult result =
        Runner.run(
            cluster,
            workloads,
            schedule,
            new RunSettings(plan.seed(), Duration.ZERO, keep, MAX_PAUSE));
    return new Result(report(result), result.findings());
  }

  private void overload(Consumer<String> progress) throws InterruptedException {
    List<Integer> before = writers.stream().map(CheckedWriter::acknowledged).toList();
    waves.run(progress);
    for (int i = 0; i < writers.size(); i++) {
      // Each client may have had one write in flight.
      if (writers.get(i).acknowledged() <= before.get(i) + NODES) {
        throw new ViolationException(writers.get(i).name() + " made no progress under the load");
      }
    }
  }

  private void awaitRecovery() throws InterruptedException {
    try {
      for (Node node : cluster.members()) {
        for (Store store : stores) {
          retries
              .on(node)
              .run(
                  "write a large value to " + store.name(),
                  at -> {
                    store.freeSpace(at);
                    store.writeLarge(at);
                  });
        }
        retries.on(node).run("confirm the recovery", monitors::requireRecovered);
      }
    } catch (UnavailableException e) {
      throw new ViolationException("no recovery after the load: " + e.getMessage());
    }
  }

  private List<String> report(RunResult result) {
    String heading =
        "overload: %s nodes with all roles and %s MB each, %s s, seed %s"
            .formatted(NODES, HEAP_MB, plan.duration().toSeconds(), plan.seed());
    var report = new ReportLines(LABEL_WIDTH, List.of(heading));
    waves.report(report);
    for (CheckedWriter writer : writers) {
      report.add(
          writer.name(),
          "%d of %d checked writes acknowledged%s, longest pause %s",
          writer.acknowledged(),
          writer.attempts(),
          result.findings().ok() ? ", none lost" : "",
          ReportLines.millis(result.longestPauses().get(writer.name())));
    }
    monitors.report(report);
    return report
        .addVerdict(result.findings(), result.kept(), "logs, data and the clients' errors")
        .lines();
  }
}
