package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.run.Downtime;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.run.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fault tests of the key-value store: one {@link Scenario}, and then a crash of all nodes. */
public final class FaultRun {

  /** The longest acceptable outage. A longer outage fails the run. */
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(30);

  private static final Duration WARM_UP = Duration.ofSeconds(1);
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(10);
  private static final Downtime PAUSE = Downtime.atLeast(Duration.ofSeconds(5));

  private final RunPlan plan;
  private final ClusterUnderTest cluster;
  private final KeyValueWorkload workload;
  private List<Duration> outages = List.of();
  private @Nullable Duration restart;

  private FaultRun(RunPlan plan, ClusterUnderTest cluster) {
    this.plan = plan;
    this.cluster = cluster;
    this.workload = new KeyValueWorkload(cluster, plan.pace(), CLIENT_PAUSE, plan.seed());
  }

  /** Runs {@code plan} and stops all of its processes afterwards. */
  public static RunReport run(RunPlan plan) throws IOException, InterruptedException {
    ClusterSpec spec = ClusterSpec.of(plan.program(), plan.nodes()).withTimeout(MAX_OUTAGE);
    return new FaultRun(plan, ClusterUnderTest.start(spec, plan.directory())).run();
  }

  private RunReport run() throws IOException, InterruptedException {
    Schedule fault = this::injectFault;
    Schedule crash = nemesis -> restart = nemesis.crashAll(plan.wipe()).outage(workload);
    RunResult result =
        Runner.run(
            cluster,
            List.of(workload),
            fault.repeatedFor(plan.duration(), plan.every()).then(crash),
            RunSettings.of(plan.seed(), WARM_UP, plan.keep()));
    return new RunReport(
        plan,
        workload.history(),
        workload.uniquePuts(),
        result.faultCount(),
        outages,
        restart,
        result.findings(),
        result.kept());
  }

  private void injectFault(Nemesis nemesis) throws IOException, InterruptedException {
    Downtime down = Downtime.afterFailover(plan.down());
    switch (plan.scenario()) {
      case KILL_LEADER -> nemesis.inject(FaultKind.KILL, cluster.awaitLeader(Role.KV), down);
      case KILL_RANDOM -> nemesis.inject(FaultKind.KILL, nemesis.pick(cluster.members()), down);
      case KILL_STORM -> nemesis.killStorm();
      case PAUSE_LEADER -> nemesis.inject(FaultKind.PAUSE, cluster.awaitLeader(Role.KV), PAUSE);
    }
    outages = workload.outages();
  }
}
