package dev.trimaran.chaos.process.mixed;

import static java.util.stream.Collectors.joining;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.cache.CacheReport;
import dev.trimaran.chaos.process.cache.CacheWorkload;
import dev.trimaran.chaos.process.cluster.CacheProbe;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.events.EventWorkload;
import dev.trimaran.chaos.process.mixed.MixedPlan.Script;
import dev.trimaran.chaos.process.run.Downtime;
import dev.trimaran.chaos.process.run.Impact;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.RunSettings.Keep;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.run.Schedule;
import dev.trimaran.chaos.process.scenario.KeyValueWorkload;
import dev.trimaran.chaos.process.watch.WatchedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A test of all three systems in one cluster. A run with faults ends with a crash of all nodes. A
 * run without faults instead checks that no system pauses for longer than the plan allows.
 */
public final class MixedRun {

  private static final Duration WARM_UP = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int LABEL_WIDTH = 15;

  /**
   * The cache keeps its acknowledged writes through a failure of all replicas only with these
   * flags. Such a failure occurs in the final crash, and in a cluster of one node.
   */
  private static final List<String> DURABLE_CACHE =
      List.of("--cache-append-only", "--cache-append-fsync", "always");

  private final MixedPlan plan;
  private final ClusterUnderTest cluster;
  private final Consumer<String> progress;
  private final KeyValueWorkload keyValue;
  private final WatchedKeys watched;
  private final CacheWorkload cache;
  private final EventWorkload events;
  private final StepRunner stepRunner;
  private final List<String> timeline = new ArrayList<>();
  private boolean hasCrashedAll;

  private MixedRun(MixedPlan plan, ClusterUnderTest cluster, Consumer<String> progress) {
    this.plan = plan;
    this.cluster = cluster;
    this.progress = progress;
    keyValue = new KeyValueWorkload(cluster, plan.pace(), plan.pace(), plan.seed());
    watched = keyValue.addWatches(plan.seed());
    cache =
        new CacheWorkload(
            cluster,
            plan.pace(),
            hasFaults() ? CacheWorkload.Losses.AT_LEVEL_ONE : CacheWorkload.Losses.NEVER);
    events = new EventWorkload(cluster, plan.pace(), plan.seed());
    stepRunner = new StepRunner(cluster, cache.keys(), Downtime.atLeast(plan.every()), this::log);
  }

  /**
   * Runs {@code plan} and stops all of its processes afterwards. The run's directory is always
   * kept, with the nodes' traces and logs.
   *
   * @param progress receives a line for each fault, each membership change and their effects
   */
  public static MixedReport run(MixedPlan plan, Consumer<String> progress)
      throws IOException, InterruptedException {
    Program program = CacheWorkload.withSlowMoves(plan.program()).with(DURABLE_CACHE);
    int nodes = plan.script() instanceof Script.Random ? Steps.MIN_NODES : 1;
    boolean acceptsFaults = plan.faults().stream().anyMatch(FaultKind::needsChaosFlag);
    var spec =
        new ClusterSpec(
            program, Set.of(Role.values()), nodes, plan.shards(), acceptsFaults, TIMEOUT);
    return new MixedRun(plan, ClusterUnderTest.start(spec, plan.directory()), progress).run();
  }

  private boolean hasFaults() {
    return !plan.faults().isEmpty();
  }

  private MixedReport run() throws IOException, InterruptedException {
    var settings =
        new RunSettings(
            plan.seed(),
            WARM_UP,
            plan.keep() ? Keep.EVERYTHING : Keep.TRACES,
            hasFaults() ? null : plan.maxPause());
    Schedule schedule = hasFaults() ? steps().then(this::crashAll) : steps();
    RunResult result = Runner.run(cluster, List.of(keyValue, cache, events), schedule, settings);
    Path directory = Objects.requireNonNull(result.kept());
    Files.write(directory.resolve("timeline.txt"), timeline);
    return new MixedReport(result, report(result, directory));
  }

  private Schedule steps() {
    return switch (plan.script()) {
      case Script.Random(Duration duration, boolean changesMembers) -> {
        var steps = new Steps(plan.seed(), plan.faults(), changesMembers);
        Schedule one = nemesis -> stepRunner.run(nemesis, steps.next());
        yield one.repeatedFor(duration, plan.every());
      }
      case Script.ReplaceEveryMachine _ ->
          new Steps(plan.seed(), plan.faults(), true)
              .replaceEveryMachine().stream()
                  .<Schedule>map(step -> nemesis -> stepRunner.run(nemesis, step))
                  .map(one -> one.repeatedFor(Duration.ZERO, plan.every()))
                  .reduce(Schedule::then)
                  .orElseThrow();
    };
  }

  private void crashAll(Nemesis nemesis) throws IOException, InterruptedException {
    hasCrashedAll = true;
    Impact impact;
    if (plan.faults().contains(FaultKind.FULL_DISK)) {
      List<Node> replicas = CacheProbe.replicas(cluster, nemesis.pick(cache.keys()));
      Node primary = replicas.getFirst();
      Node replica = replicas.getLast();
      log(
          "full disk %s (cache replica), then kill all nodes and restart %s (its primary) last"
              .formatted(replica, primary));
      impact = nemesis.crashAllWithFullDisk(replica, primary, plan.every());
    } else {
      log("kill all nodes");
      impact = nemesis.crashAll(false);
    }
    log("  outage: " + StepRunner.describe(impact.outages()));
  }

  /** Reports progress. The timeline also gets the time, for comparison with the nodes' logs. */
  private void log(String line) {
    timeline.add(Instant.now() + " " + line);
    progress.accept(line);
  }

  private List<String> report(RunResult result, Path directory) {
    String heading =
        "%s: %s cluster with all three systems, %s cache, seed %s"
            .formatted(
                plan.script() instanceof Script.Random ? "all" : "members",
                plan.program().name(),
                plan.shards() == 1 ? "unsharded" : "sharded",
                plan.seed());
    boolean ok = result.findings().ok();
    History history = keyValue.history();
    CacheReport.Writes writes = cache.writes();
    String outcomes = "%d %s acknowledged, %d rejected, %d of unknown outcome%s";
    return new ReportLines(LABEL_WIDTH, List.of(heading))
        .add("members", "%s", stepRunner.describeChanges())
        .add("faults", "%s", describeFaults(result))
        .add(
            "kv",
            outcomes,
            history.count(Outcome.OK),
            "operations",
            history.count(Outcome.FAIL),
            history.count(Outcome.INFO),
            ok ? "\nlinearizable, and no acknowledged write was lost" : "")
        .add("watches", "%s", watched.summary())
        .add(
            "cache",
            outcomes,
            writes.acknowledged(),
            "writes",
            writes.rejected(),
            writes.unknown(),
            "\n" + cache.guarantee())
        .add(
            "events",
            "%d events acknowledged%s",
            events.acknowledged(),
            ok ? "\nall on every node and delivered to every subscriber, once and in order" : "")
        .add(
            "longest pause",
            "%s (%s)",
            StepRunner.describe(result.longestPauses()),
            hasFaults() ? "includes faults" : "limit " + ReportLines.millis(plan.maxPause()))
        .addVerdict(
            result.findings(),
            directory,
            "timeline.txt, history.jsonl, logs, " + (ok && !plan.keep() ? "" : "data, ") + "traces")
        .add("trace", "trimaran trace open %s", directory)
        .lines();
  }

  private String describeFaults(RunResult result) {
    if (result.faultCount() == 0) {
      return "none";
    }
    return "%s (%s during a membership change)%s"
        .formatted(
            result.faults().entrySet().stream()
                .map(fault -> fault.getValue() + " " + fault.getKey().title())
                .collect(joining(", ")),
            stepRunner.faultsDuringChanges(),
            hasCrashedAll ? ", then all nodes killed" : "");
  }
}
