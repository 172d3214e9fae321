package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.HistoryLines;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.verdict.Readback;
import dev.trimaran.chaos.process.workload.Load;
import dev.trimaran.chaos.process.workload.OutageMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A fault test of the key-value store. It starts a cluster and its clients, injects faults, kills
 * all nodes, and checks the results.
 */
public final class FaultRun {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);
  private static final int SHARED_KEY_CLIENTS = 6;

  private final RunPlan plan;
  private final OutageMeter meter = new OutageMeter();
  private final List<String> violations = new ArrayList<>();
  private @Nullable Duration restart;
  private List<Duration> outages = List.of();

  private FaultRun(RunPlan plan) {
    this.plan = plan;
  }

  /** Runs {@code plan} and stops all of its processes afterwards. */
  public static RunReport run(RunPlan plan) throws IOException, InterruptedException {
    return new FaultRun(plan).run();
  }

  private RunReport run() throws IOException, InterruptedException {
    try (ClusterUnderTest cluster =
            ClusterUnderTest.start(plan.program(), plan.nodes(), plan.directory());
        Load load = new Load(cluster.endpoints(), clients(), meter)) {
      FaultInjector injector = new FaultInjector(cluster, load, meter, plan);
      boolean hasRecovered = injectFaults(cluster, load, injector);
      load.stop();
      if (hasRecovered) {
        readEverywhere(cluster, load);
      }
      History history = load.history();
      violations.addAll(RunChecker.checkHistory(history));
      if (hasRecovered) {
        violations.addAll(RunChecker.checkServers(cluster, history));
      }
      return report(cluster, history, injector.faults());
    }
  }

  private Load.Clients clients() {
    return new Load.Clients(SHARED_KEY_CLIENTS, plan.pace(), plan.seed());
  }

  /**
   * Injects faults for the planned duration and then kills all servers. Returns whether the cluster
   * recovered.
   */
  private boolean injectFaults(ClusterUnderTest cluster, Load load, FaultInjector injector)
      throws IOException, InterruptedException {
    try {
      cluster.awaitAll(START_TIMEOUT);
      load.start();
      Thread.sleep(QUIET_PERIOD);
      long end = System.nanoTime() + plan.duration().toNanos();
      while (System.nanoTime() - end < 0) {
        long next = System.nanoTime() + plan.every().toNanos();
        injector.injectFault(plan.scenario());
        outages = meter.outages();
        Thread.sleep(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
      }
      injector.killAll(plan.wipe());
      restart = meter.outages().getLast();
      Thread.sleep(QUIET_PERIOD);
      return true;
    } catch (UnavailableException e) {
      violations.add(String.valueOf(e.getMessage()));
      return false;
    }
  }

  private static void readEverywhere(ClusterUnderTest cluster, Load load) {
    List<CompletableFuture<Void>> reads = new ArrayList<>();
    for (ServerProcess server : cluster.servers()) {
      reads.add(load.readAll(server.member().endpoint()));
    }
    CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new)).join();
  }

  private RunReport report(ClusterUnderTest cluster, History history, int faults)
      throws IOException {
    long uniquePuts = new Readback(history, Load::isUnique).acknowledged();
    violations.addAll(EmptyRun.violations(faults, history.count(Outcome.OK), uniquePuts));
    Path kept = null;
    cluster.close();
    if (violations.isEmpty() && !plan.keep()) {
      cluster.deleteFiles();
    } else {
      kept = cluster.directory();
      Files.write(kept.resolve("history.jsonl"), HistoryLines.write(history));
    }
    return new RunReport(plan, history, uniquePuts, faults, outages, restart, violations, kept);
  }
}
