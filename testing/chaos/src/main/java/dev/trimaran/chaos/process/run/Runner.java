package dev.trimaran.chaos.process.run;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.cluster.ViolationException;
import dev.trimaran.chaos.process.run.RunSettings.Keep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs workloads on a cluster during a schedule of faults, and then runs their checkers. */
public final class Runner {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

  private final ClusterUnderTest cluster;
  private final List<Workload> workloads;
  private final RunSettings settings;
  private final Nemesis nemesis;
  private Findings findings = Findings.NONE;

  private Runner(ClusterUnderTest cluster, List<Workload> workloads, RunSettings settings) {
    this.cluster = cluster;
    this.workloads = List.copyOf(workloads);
    this.settings = settings;
    this.nemesis = new Nemesis(cluster, this.workloads, settings.seed());
  }

  /** Runs a test. Afterwards, the workloads and the cluster are closed. */
  public static RunResult run(
      ClusterUnderTest cluster, List<Workload> workloads, Schedule schedule, RunSettings settings)
      throws IOException, InterruptedException {
    return new Runner(cluster, workloads, settings).run(schedule);
  }

  private RunResult run(Schedule schedule) throws IOException, InterruptedException {
    Map<String, Duration> pauses;
    try (cluster) {
      boolean hasRecovered = runUnderLoad(schedule);
      add(Findings.violated(nemesis.violations()));
      pauses = nemesis.longestPauses();
      for (Workload workload : workloads) {
        workload.stop();
      }
      if (hasRecovered) {
        add(check(nemesis.faults().size(), pauses, settings.maxPause()));
        for (Workload workload : workloads) {
          checkNodes(workload);
        }
      }
    } finally {
      workloads.forEach(Workload::close);
    }
    workloads.forEach(workload -> add(workload, workload.checkHistory()));
    return new RunResult(nemesis.faults(), pauses, findings, keepFiles());
  }

  /** Returns whether the cluster has recovered from the whole schedule. */
  private boolean runUnderLoad(Schedule schedule) throws InterruptedException {
    try {
      cluster.awaitAll(START_TIMEOUT);
      cluster.awaitSettled();
      for (Workload workload : workloads) {
        workload.start();
      }
      nemesis.awaitWrites();
      Thread.sleep(settings.warmUp());
      nemesis.discardPauses();
      schedule.run(nemesis);
      Thread.sleep(QUIET_PERIOD);
      nemesis.awaitWrites();
      cluster.requireRunning();
      return true;
    } catch (UnavailableException | IOException e) {
      add(Findings.inconclusive(String.valueOf(e.getMessage())));
      return false;
    } catch (ViolationException e) {
      add(Findings.violated(List.of(String.valueOf(e.getMessage()))));
      return false;
    }
  }

  /** Checks that a run with faults has injected some, and that a run without has not paused. */
  static Findings check(int faults, Map<String, Duration> pauses, @Nullable Duration maxPause) {
    if (maxPause == null) {
      return faults == 0 ? Findings.inconclusive("no fault was injected") : Findings.NONE;
    }
    return Findings.violated(
        pauses.entrySet().stream()
            .filter(pause -> pause.getValue().compareTo(maxPause) > 0)
            .map(pause ->
                "%s: no write was acknowledged for %s ms without a fault; the limit is %s ms"
                    .formatted(pause.getKey(), pause.getValue().toMillis(), maxPause.toMillis()))
            .toList());
  }

  private void checkNodes(Workload workload) throws InterruptedException {
    try {
      add(workload, workload.checkNodes());
    } catch (UnavailableException | IOException e) {
      add(workload, Findings.inconclusive(String.valueOf(e.getMessage())));
    }
  }

  private void add(Workload workload, Findings found) {
    add(workloads.size() == 1 ? found : found.prefixed(workload.name() + ": "));
  }

  private void add(Findings found) {
    findings = findings.plus(found);
  }

  private @Nullable Path keepFiles() throws IOException {
    Keep keep = findings.ok() ? settings.keep() : Keep.EVERYTHING;
    if (keep == Keep.NOTHING) {
      cluster.deleteFiles();
      return null;
    }
    if (keep == Keep.TRACES) {
      cluster.deleteData();
    }
    for (Workload workload : workloads) {
      workload.saveHistory(cluster.directory());
    }
    return cluster.directory();
  }
}
