package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.check.Guarantee;
import dev.trimaran.apichaos.history.Fixture;
import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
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
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fault test of the Java API. A fault affects one application and one node at the same time. In
 * a run with embedded members, the two are the same process.
 */
final class ApiRun {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  static final int LABEL_WIDTH = 13;
  private static final int REPLY_LOSSES = 3;
  private static final Duration REPLY_LOSS_DURATION = Duration.ofMillis(200);

  /** A new leader restarts the TTL of every lease, so the time counts from the failover. */
  private static final Downtime BEYOND_LEASE =
      Downtime.afterFailover(Fixture.SESSION_TTL.plusSeconds(1));

  private final ApiPlan plan;
  private final ClusterUnderTest cluster;
  private final ApiWorkload workload;
  private final Consumer<String> progress;
  private final Map<Fault, Integer> injected = new EnumMap<>(Fault.class);
  private final List<Fault> round = new ArrayList<>();
  private final long startNanos = System.nanoTime();

  private ApiRun(ApiPlan plan, ClusterUnderTest cluster, Consumer<String> progress)
      throws IOException {
    this.plan = plan;
    this.cluster = cluster;
    this.workload = new ApiWorkload(plan, cluster);
    this.progress = progress;
  }

  /** Runs {@code plan} and stops all of its processes afterwards. */
  static TimedScenario.Report run(ApiPlan plan, Consumer<String> progress)
      throws IOException, InterruptedException {
    Program program = plan.embedded() ? plan.applicationProgram() : plan.settings().server();
    // An embedded member shards its cache, so the separate servers cover the unsharded case.
    int shards = plan.embedded() ? 256 : 1;
    var spec =
        new ClusterSpec(
            program,
            Set.of(Role.KV, Role.CACHE),
            Fixture.APPLICATIONS.size(),
            shards,
            true,
            TIMEOUT);
    try (var cluster = ClusterUnderTest.prepare(spec, plan.settings().directory())) {
      return new ApiRun(plan, cluster, progress).run();
    }
  }

  private TimedScenario.Report run() throws IOException, InterruptedException {
    if (plan.embedded()) {
      cluster.useFlags(node -> host(node).launch.flags());
    }
    for (Node node : cluster.members()) {
      cluster.restart(node);
    }
    var settings = plan.settings();
    Schedule fault = this::injectFault;
    return report(
        Runner.run(
            cluster,
            List.of(workload),
            fault.repeatedFor(settings.length(), settings.every()).then(this::injectMissingFaults),
            RunSettings.of(settings.seed(), Duration.ZERO, plan.keep())));
  }

  private Instance host(Node node) {
    return workload.instances().get(cluster.members().indexOf(node));
  }

  private void injectMissingFaults(Nemesis nemesis) throws IOException, InterruptedException {
    while (injected.size() < plan.faults().size()) {
      injectFault(nemesis);
    }
  }

  /** Injects the next fault. Each round has every selected fault once, in random order. */
  private void injectFault(Nemesis nemesis) throws IOException, InterruptedException {
    if (round.isEmpty()) {
      round.addAll(new TreeSet<>(plan.faults()));
    }
    Fault fault = nemesis.pick(round);
    round.remove(fault);
    Node node =
        nemesis.pick(List.of(cluster.awaitLeader(Role.KV), nemesis.pick(cluster.members())));
    Instance victim = plan.embedded() ? host(node) : nemesis.pick(workload.instances());
    String description =
        fault.title()
            + ": "
            + (fault == Fault.REPLIES ? "all applications" : victim.launch.name() + " and " + node);
    progress.accept(
        "%4s s  %s"
            .formatted(Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), description));
    injected.merge(fault, 1, Integer::sum);
    workload.beginFault(victim, description);
    switch (fault) {
      case KILL -> kill(nemesis, FaultKind.KILL, node, victim);
      case WIPE -> kill(nemesis, FaultKind.WIPE, node, victim);
      case PAUSE -> {
        if (!plan.embedded()) {
          victim.process.pause();
        }
        nemesis.inject(FaultKind.PAUSE, node, BEYOND_LEASE);
        victim.process.resume();
      }
      case CUT -> {
        victim.proxy.partition();
        // Let the others overwrite the victim's cached values before a failover delays their
        // writes.
        Thread.sleep(Fixture.MAX_AGE.multipliedBy(3));
        nemesis.inject(FaultKind.CUT, node, BEYOND_LEASE);
        victim.proxy.heal();
      }
      case REPLIES -> loseReplies(nemesis);
    }
    workload.endFault();
  }

  private void kill(Nemesis nemesis, FaultKind kind, Node node, Instance victim)
      throws IOException, InterruptedException {
    if (!plan.embedded()) {
      victim.process.kill();
      workload.launch(victim);
    }
    nemesis.inject(kind, node, Downtime.atLeast(Duration.ZERO));
  }

  /** The losses are brief, so that the sessions survive and the clients must clean up. */
  private void loseReplies(Nemesis nemesis) throws IOException, InterruptedException {
    for (int loss = 0; loss < REPLY_LOSSES; loss++) {
      int before = lostReplies();
      workload.instances().forEach(each -> each.proxy.loseReplies());
      cluster.await("a reply is lost", () -> lostReplies() > before);
      Thread.sleep(REPLY_LOSS_DURATION);
      workload.instances().forEach(each -> each.proxy.heal());
      nemesis.awaitRecovery();
    }
  }

  private int lostReplies() {
    return workload.instances().stream().mapToInt(each -> each.proxy.lostReplies()).sum();
  }

  private TimedScenario.Report report(RunResult result) {
    String heading =
        "api: 3 applications %s, %s s, seed %s"
            .formatted(
                plan.embedded() ? "with embedded members" : "as clients of 3 nodes",
                plan.settings().length().toSeconds(),
                plan.settings().seed());
    var report = new ReportLines(LABEL_WIDTH, List.of(heading));
    if (!plan.planted().isEmpty()) {
      report.add(
          "planted bugs",
          "%s",
          plan.planted().stream().sorted().map(Guarantee::title).collect(Collectors.joining(", ")));
    }
    report.add(
        "faults",
        "%s",
        Stream.of(Fault.values())
            .map(fault -> fault.title() + " " + injected.getOrDefault(fault, 0))
            .collect(Collectors.joining(", ")));
    workload
        .results()
        .forEach((guarantee, found) -> report.add(guarantee.title(), "%s", found.summary()));
    report.addVerdict(result.findings(), result.kept(), "histories, logs, data");
    return new TimedScenario.Report(report.lines(), result.findings());
  }
}
