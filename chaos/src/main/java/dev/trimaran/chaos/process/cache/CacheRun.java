package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A fault test of the cache cluster. The cluster starts with three nodes, grows to five, and
 * shrinks back to three. Each of these three sizes is a stage of the test. Faults are injected in
 * every stage and during both transitions. Each key has only two replicas, so two overlapping
 * failures could legitimately lose data. The test therefore waits until the data is fully
 * replicated before it injects the next fault.
 */
public final class CacheRun {

  private static final int STAGES = 3;
  private static final Duration WARM_UP = Duration.ofSeconds(3);

  private final CachePlan plan;
  private final CacheCluster cluster;
  private final CacheLoad load;
  private final Consumer<CacheReport.InjectedFault> progress;
  private final SplittableRandom random;
  private final List<CacheReport.InjectedFault> injectedFaults = new ArrayList<>();

  private CacheRun(
      CachePlan plan,
      CacheCluster cluster,
      CacheLoad load,
      Consumer<CacheReport.InjectedFault> progress) {
    this.plan = plan;
    this.cluster = cluster;
    this.load = load;
    this.progress = progress;
    random = new SplittableRandom(plan.seed());
  }

  /**
   * Runs {@code plan} and stops all of its processes afterwards.
   *
   * @param progress called after each fault has ended
   */
  public static CacheReport run(CachePlan plan, Consumer<CacheReport.InjectedFault> progress)
      throws IOException, InterruptedException {
    try (ServerGroup group = ServerGroup.in(plan.directory(), "cache");
        CacheCluster cluster = new CacheCluster(plan, group);
        CacheLoad load = new CacheLoad(cluster)) {
      CacheRun run = new CacheRun(plan, cluster, load, progress);
      List<String> violations = new ArrayList<>();
      try {
        run.injectFaults();
        violations.addAll(load.check());
        violations.addAll(load.slots().violations());
      } catch (UnavailableException | IOException e) {
        violations.add(String.valueOf(e.getMessage()));
      }
      violations.addAll(load.errors().violations());
      load.close();
      group.close();
      boolean shouldKeep = plan.keep() || !violations.isEmpty();
      if (!shouldKeep) {
        group.deleteFiles();
      }
      return new CacheReport(
          plan,
          run.injectedFaults,
          load.writes(),
          load.errors().counts(),
          load.slots().replyCount(),
          violations,
          shouldKeep ? group.directory() : null);
    }
  }

  private void injectFaults() throws IOException, InterruptedException {
    cluster.growTo(CacheCluster.VOTER_COUNT);
    cluster.awaitSettled();
    load.start();
    Thread.sleep(WARM_UP);
    runStage();
    cluster.growTo(cluster.all().size());
    injectVoterFault();
    runStage();
    cluster.shrink();
    injectVoterFault();
    runStage();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Runs one stage of the test. The stage consists of rounds, and each round injects every planned
   * fault once. For each fault, one of the Redis lists that the clients write to is picked at
   * random. In the first round, the fault targets that list's primary. In later rounds, it targets
   * either the primary or a replica.
   */
  private void runStage() throws IOException, InterruptedException {
    long end = System.nanoTime() + plan.duration().toNanos() / STAGES;
    for (int round = 0; round == 0 || System.nanoTime() - end < 0; round++) {
      for (Fault fault : plan.faults()) {
        List<CacheCluster.Node> replicas = cluster.replicas(pick(load.keys()));
        CacheCluster.Node victim = round == 0 ? replicas.getFirst() : pick(replicas);
        injectFault(fault, victim, victim.equals(replicas.getFirst()) ? "a primary" : "a replica");
      }
    }
  }

  /**
   * Injects a fault into a voter (one of the three initial nodes) while data is moving between
   * nodes. In an unsharded cluster, there may be no data to move.
   */
  private void injectVoterFault() throws IOException, InterruptedException {
    CacheCluster.Node victim = pick(cluster.all().subList(0, CacheCluster.VOTER_COUNT));
    injectFault(pick(plan.faults()), victim, "while moving " + cluster.moving() + " shards");
  }

  private void injectFault(Fault fault, CacheCluster.Node victim, String role)
      throws IOException, InterruptedException {
    cluster.awaitFullReplication();
    String description =
        "%s (%s nodes), %s%s"
            .formatted(
                victim.name(),
                cluster.members().size(),
                role,
                cluster.isController(victim) ? ", the controller" : "");
    long signalled = System.nanoTime();
    cluster.injectFault(fault, victim);
    Duration outage = load.awaitService(signalled);
    load.getAndResetLongestStall();
    Thread.sleep(plan.every().minusNanos(System.nanoTime() - signalled));
    cluster.endFault(fault, victim);
    cluster.awaitSettled();
    load.awaitService(System.nanoTime());
    injectedFaults.add(
        new CacheReport.InjectedFault(fault, description, outage, load.getAndResetLongestStall()));
    progress.accept(injectedFaults.getLast());
  }
}
