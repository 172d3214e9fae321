package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.cluster.CacheProbe;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.run.Downtime;
import dev.trimaran.chaos.process.run.Impact;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The fault test of the cache cluster. The cluster starts with three voters, grows by two nodes
 * that only store data, and shrinks back to the voters. Each of these three sizes is a stage of the
 * test. With five nodes, the replication factor changes by one and is then set back. Faults are
 * injected in every stage and during each change. By default, each key has only two replicas, so
 * two overlapping failures could legitimately lose data. The test therefore waits until the data is
 * fully replicated before it injects the next fault.
 */
public final class CacheRun {

  private static final int VOTERS = 3;
  private static final int ADDED_NODES = 2;
  private static final int STAGES = 3;
  private static final Duration WRITE_PAUSE = Duration.ofMillis(25);
  private static final Duration WARM_UP = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final CachePlan plan;
  private final ClusterUnderTest cluster;
  private final CacheWorkload workload;
  private final Consumer<CacheReport.InjectedFault> progress;
  private final List<CacheReport.InjectedFault> injectedFaults = new ArrayList<>();

  private CacheRun(
      CachePlan plan, ClusterUnderTest cluster, Consumer<CacheReport.InjectedFault> progress) {
    this.plan = plan;
    this.cluster = cluster;
    this.workload = new CacheWorkload(cluster, WRITE_PAUSE, CacheWorkload.Losses.NEVER);
    this.progress = progress;
  }

  /**
   * Runs {@code plan} and stops all of its processes afterwards.
   *
   * @param progress called after each fault has ended
   */
  public static CacheReport run(CachePlan plan, Consumer<CacheReport.InjectedFault> progress)
      throws IOException, InterruptedException {
    // The plan requires the flags of trimaran server, whichever style the program declares.
    Program given = plan.program();
    var program =
        new Program(given.name(), given.command(), given.environment(), Program.Flags.EVENTS);
    var spec =
        new ClusterSpec(
            CacheWorkload.withSlowMoves(program),
            Set.of(Role.CACHE),
            VOTERS,
            plan.shards(),
            true,
            TIMEOUT);
    return new CacheRun(plan, ClusterUnderTest.start(spec, plan.directory()), progress).run();
  }

  private CacheReport run() throws IOException, InterruptedException {
    RunSettings settings = RunSettings.of(plan.seed(), WARM_UP, plan.keep());
    RunResult result = Runner.run(cluster, List.of(workload), this::runStages, settings);
    return new CacheReport(
        plan,
        injectedFaults,
        workload.writes(),
        workload.errors().counts(),
        workload.slots().replyCount(),
        result.findings(),
        result.kept());
  }

  private void runStages(Nemesis nemesis) throws IOException, InterruptedException {
    List<Node> voters = cluster.members();
    runStage(nemesis);
    cluster.addCacheNodes(ADDED_NODES);
    injectWhileMoving(nemesis, nemesis.pick(voters));
    runStage(nemesis);
    int factor = CacheProbe.replicationFactor(voters.getFirst());
    // A cluster that has as many replicas as nodes can only lower its factor.
    changeFactor(
        nemesis, factor < cluster.members().size() ? factor + 1 : cluster.members().size() - 1);
    changeFactor(nemesis, Math.min(factor, cluster.members().size()));
    for (Node node : cluster.members()) {
      if (!node.isVoter()) {
        cluster.remove(node);
      }
    }
    injectWhileMoving(nemesis, nemesis.pick(voters));
    runStage(nemesis);
  }

  /**
   * Runs one stage of the test. The stage consists of rounds, and each round injects every planned
   * fault once. For each fault, one of the Redis lists that the clients write to is picked at
   * random. In the first round, the fault targets that list's primary. In later rounds, it targets
   * either the primary or a replica.
   */
  private void runStage(Nemesis nemesis) throws IOException, InterruptedException {
    long end = System.nanoTime() + plan.duration().toNanos() / STAGES;
    for (int round = 0; round == 0 || System.nanoTime() - end < 0; round++) {
      for (Fault fault : plan.faults()) {
        List<Node> replicas = CacheProbe.replicas(cluster, nemesis.pick(workload.keys()));
        Node victim = round == 0 ? replicas.getFirst() : nemesis.pick(replicas);
        inject(nemesis, fault, victim, victim == replicas.getFirst() ? "a primary" : "a replica");
      }
    }
  }

  private void changeFactor(Nemesis nemesis, int factor) throws IOException, InterruptedException {
    Node first = cluster.members().getFirst();
    cluster.await("the replication factor is " + factor, () -> CacheProbe.setFactor(first, factor));
    String role =
        "while moving %s shards for the replication factor %s"
            .formatted(CacheProbe.moving(first), factor);
    inject(nemesis, plan.faults().getFirst(), nemesis.pick(cluster.members()), role);
  }

  /** Injects a fault while data is moving. In an unsharded cluster, there may be none to move. */
  private void injectWhileMoving(Nemesis nemesis, Node victim)
      throws IOException, InterruptedException {
    int moving = CacheProbe.moving(cluster.members().getFirst());
    inject(nemesis, nemesis.pick(plan.faults()), victim, "while moving " + moving + " shards");
  }

  private void inject(Nemesis nemesis, Fault fault, Node victim, String role)
      throws IOException, InterruptedException {
    String description =
        "%s (%s nodes), %s%s"
            .formatted(
                victim.name(),
                cluster.members().size(),
                role,
                CacheProbe.isController(victim) ? ", the controller" : "");
    FaultKind kind =
        switch (fault) {
          case KILL -> FaultKind.KILL;
          case HANG -> FaultKind.PAUSE;
          case CUT -> FaultKind.CUT;
        };
    Impact impact = nemesis.inject(kind, victim, Downtime.atLeast(plan.every()));
    injectedFaults.add(
        new CacheReport.InjectedFault(
            fault, description, impact.outage(workload), impact.stall(workload)));
    progress.accept(injectedFaults.getLast());
  }
}
