package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.run.Downtime;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.run.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The fault test of the event store. It alternates between killing the leader and deleting the data
 * of a follower, which must then rejoin the cluster. It ends with a crash of all nodes.
 */
public final class EventRun {

  private static final Duration WARM_UP = Duration.ofSeconds(1);
  private static final Downtime UNTIL_FAILOVER = Downtime.atLeast(Duration.ZERO);

  private final EventPlan plan;
  private final ClusterUnderTest cluster;
  private int faults;
  private boolean hasCrashedAll;

  private EventRun(EventPlan plan, ClusterUnderTest cluster) {
    this.plan = plan;
    this.cluster = cluster;
  }

  /** Runs {@code plan} and stops all of its processes afterwards. */
  public static EventReport run(EventPlan plan) throws IOException, InterruptedException {
    var cluster = ClusterUnderTest.start(plan.program(), EventPlan.NODES, plan.directory());
    return new EventRun(plan, cluster).run();
  }

  private EventReport run() throws IOException, InterruptedException {
    var workload = new EventWorkload(cluster, plan.pause(), plan.seed());
    Schedule fault = this::injectFault;
    RunResult result =
        Runner.run(
            cluster,
            List.of(workload),
            fault.repeatedFor(plan.duration(), plan.every()).then(this::finish),
            RunSettings.of(plan.seed(), WARM_UP, plan.keep()));
    return new EventReport(
        statistics(result, workload),
        workload.acknowledged(),
        workload.outages(),
        result.findings(),
        result.kept());
  }

  /** Even a short run on a slow machine must inject both kinds of fault. */
  private void finish(Nemesis nemesis) throws IOException, InterruptedException {
    if (faults == 1) {
      injectFault(nemesis);
    }
    hasCrashedAll = true;
    nemesis.crashAll(false);
  }

  private void injectFault(Nemesis nemesis) throws IOException, InterruptedException {
    Node leader = cluster.awaitLeader(Role.EVENTS);
    if (++faults % 2 == 1) {
      nemesis.inject(FaultKind.KILL, leader, UNTIL_FAILOVER);
    } else {
      List<Node> followers = cluster.members().stream().filter(node -> node != leader).toList();
      nemesis.inject(FaultKind.WIPE, followers.get(faults / 2 % 2), UNTIL_FAILOVER);
    }
  }

  private List<String> statistics(RunResult result, EventWorkload workload) {
    String heading =
        "events: %s %s nodes, %s s, seed %s"
            .formatted(
                EventPlan.NODES, plan.program().name(), plan.duration().toSeconds(), plan.seed());
    var report = new ReportLines(EventReport.LABEL_WIDTH, List.of(heading));
    report.add(
        "faults",
        "%d leaders killed, %d followers wiped and rejoined%s",
        result.count(FaultKind.KILL),
        result.count(FaultKind.WIPE),
        hasCrashedAll ? ", then all nodes killed" : "");
    report.add(
        "appends",
        "%d events acknowledged%s",
        workload.acknowledged(),
        result.findings().ok() ? ", all on every node, once and in order" : "");
    workload.reportSubscriptions(report);
    return report.lines();
  }
}
